import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type FindPeerRequest, type FoundPeer, type UrlsRequest } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { UrlAnnouncementService } from '../url-announcement.service.js';
import { NewAddressService } from './new-address.service.js';

/** Admin endpoints for a new address of this node or of a peer. */
@Controller()
export class AddressesController {
  constructor(
    private readonly addresses: NewAddressService,
    private readonly urls: UrlAnnouncementService,
  ) {}

  @Route(ADMIN_API.moveNode)
  async move(@Operator() operator: OperatorCaller, @Body() request: UrlsRequest): Promise<{ urls: readonly string[] }> {
    await this.addresses.requireOwn(request.urls);
    return this.urls.change(operator, request);
  }

  @Route(ADMIN_API.findPeer)
  findPeer(@Operator() operator: OperatorCaller, @Body() { url }: FindPeerRequest): Promise<FoundPeer> {
    return this.addresses.findPeer(operator, url);
  }
}
