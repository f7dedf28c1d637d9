import { Controller, Delete, HttpCode, Post } from '@nestjs/common';
import { type CaseNoteRequest, caseNoteRequest, noteIdParam, statementIdField } from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, ZodBody, ZodParam } from '../../platform/http/index.js';
import { CaseNotesService } from './case-notes.service.js';

@Controller('/admin/v1/cases/:claimId/notes')
@Access({ listener: 'admin', role: 'case-officer' })
export class CaseNotesController {
  constructor(private readonly notes: CaseNotesService) {}

  @HttpCode(204)
  @Post()
  add(
    @ZodParam('claimId', statementIdField) claimId: string,
    @ZodBody(caseNoteRequest) { text }: CaseNoteRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<void> {
    return this.notes.add(claimId, text, operator);
  }

  @HttpCode(204)
  @Delete(':noteId')
  remove(
    @ZodParam('claimId', statementIdField) claimId: string,
    @ZodParam('noteId', noteIdParam) noteId: string,
    @Operator() operator: OperatorCaller,
  ): Promise<void> {
    return this.notes.remove(claimId, noteId, operator);
  }
}
