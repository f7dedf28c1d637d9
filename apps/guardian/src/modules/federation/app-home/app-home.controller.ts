import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type HomeRequest, type HomeView } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { HomeVoteService } from './home-vote.service.js';

/** Lets a guardian see and sign the app's home. */
@Controller()
export class AppHomeController {
  constructor(private readonly votes: HomeVoteService) {}

  @Route(ADMIN_API.home)
  show(): Promise<HomeView> {
    return this.votes.show();
  }

  @Route(ADMIN_API.signHome)
  sign(@Operator() operator: OperatorCaller, @Body() body: HomeRequest): Promise<HomeView> {
    return this.votes.sign(operator, body);
  }
}
