import { Body, Controller, Param } from '@nestjs/common';
import { ADMIN_API, type CaseNoteRequest } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { CaseNotesService } from './case-notes.service.js';

@Controller()
export class CaseNotesController {
  constructor(private readonly notes: CaseNotesService) {}

  @Route(ADMIN_API.addNote)
  add(
    @Param('claimId') claimId: string,
    @Body() { text }: CaseNoteRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<void> {
    return this.notes.add(claimId, text, operator);
  }

  @Route(ADMIN_API.removeNote)
  remove(
    @Param('claimId') claimId: string,
    @Param('noteId') noteId: string,
    @Operator() operator: OperatorCaller,
  ): Promise<void> {
    return this.notes.remove(claimId, noteId, operator);
  }
}
