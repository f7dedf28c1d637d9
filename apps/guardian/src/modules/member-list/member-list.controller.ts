import { Body, Controller, Param } from '@nestjs/common';
import {
  type AddedMembers,
  ADMIN_API,
  type MemberListResponse,
  type MemberView,
  type NewMembers,
  type SlipRequest,
  type SlipView,
  type TypedMember,
} from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { MemberListService } from './member-list.service.js';
import { SlipService } from './slip.service.js';

@Controller()
export class MemberListController {
  constructor(
    private readonly members: MemberListService,
    private readonly slips: SlipService,
  ) {}

  @Route(ADMIN_API.memberList)
  async list(): Promise<MemberListResponse> {
    return { members: await this.members.list() };
  }

  @Route(ADMIN_API.addMembers)
  async add(@Operator() operator: OperatorCaller, @Body() { members }: NewMembers): Promise<AddedMembers> {
    return { rows: await this.members.add(operator, members) };
  }

  @Route(ADMIN_API.memberSlip)
  getSlip(
    @Operator() operator: OperatorCaller,
    @Param('memberId') memberId: string,
    @Body() request: SlipRequest,
  ): Promise<SlipView> {
    return this.slips.get(operator, memberId, request);
  }

  @Route(ADMIN_API.changeMember)
  change(
    @Operator() operator: OperatorCaller,
    @Param('memberId') memberId: string,
    @Body() typed: TypedMember,
  ): Promise<MemberView> {
    return this.members.change(operator, memberId, typed);
  }

  @Route(ADMIN_API.eraseMember)
  erase(@Operator() operator: OperatorCaller, @Param('memberId') memberId: string): Promise<void> {
    return this.members.erase(operator, memberId);
  }
}
