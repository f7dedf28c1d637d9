import { Controller, HttpCode, Put } from '@nestjs/common';
import { type OwnLanguageRequest, ownLanguageRequest } from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, ZodBody } from '../../platform/http/index.js';
import { OperatorLanguageRepository } from './operator-language.repository.js';

/** Lets the admin app report an operator's language, which their mail then follows. */
@Controller('admin/v1/me/language')
@Access({ listener: 'admin', role: 'viewer' })
export class OperatorLanguageController {
  constructor(private readonly languages: OperatorLanguageRepository) {}

  @Put()
  @HttpCode(204)
  set(
    @Operator() { name }: OperatorCaller,
    @ZodBody(ownLanguageRequest) { language }: OwnLanguageRequest,
  ): Promise<void> {
    return this.languages.save(name, language);
  }
}
