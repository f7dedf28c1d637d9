import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type OwnLanguageRequest } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { OperatorLanguageRepository } from './operator-language.repository.js';

/** Lets the admin app report an operator's language, which their mail then follows. */
@Controller()
export class OperatorLanguageController {
  constructor(private readonly languages: OperatorLanguageRepository) {}

  @Route(ADMIN_API.setOwnLanguage)
  set(@Operator() { name }: OperatorCaller, @Body() { language }: OwnLanguageRequest): Promise<void> {
    return this.languages.save(name, language);
  }
}
