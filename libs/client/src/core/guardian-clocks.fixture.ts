import { PUBLIC_API } from '@wardkeep/protocol/internal';
import { signAsGuardian, type Fault, type TestFederation } from '@wardkeep/testing';

/** Gives scripted guardians, whose time otherwise stands still, a clock for their freshness proofs. */
export const withClocks =
  (federation: TestFederation, timeOf: (index: number) => number, replayed: { nonce?: string } = {}): Fault =>
  async (request, next) => {
    const response = await next(request);
    if (request.path !== PUBLIC_API.currency.path) return response;
    const { index } = federation.guardians.find(({ url }) => request.url.startsWith(url))!;
    const { nonce } = request.body as { nonce: string };
    const fields = { nonce, configId: federation.config.id, issuedAt: timeOf(index), ...replayed };
    return { ...response, body: { currency: signAsGuardian(federation, index, 'currency', fields).text } };
  };
