import { describe, expect, it } from '@jest/globals';
import { fingerprintOf, parseInvite } from '@wardkeep/protocol/internal';
import { buildFederation, FakeClock, guardianAt, honestNodes, scriptedTransport, seededRng } from '@wardkeep/testing';
import { clientContext, memoryStore } from '../core/index.js';
import { findFederation } from './find-federation.js';
import { join } from './join.js';

const federation = buildFederation({ guardians: 5 });
const url = guardianAt(federation, 2).url;

function setUp() {
  const clock = new FakeClock();
  const nodes = scriptedTransport(honestNodes(federation));
  const context = clientContext({ store: memoryStore(), clock, rng: seededRng('find'), transport: nodes });
  return { clock, nodes, context };
}

describe("when a federation is found by a node's URL alone", () => {
  it('returns the federation, its fingerprint and a working invite', async () => {
    const { clock, context } = setUp();
    const found = await findFederation(context, `${url}/`);
    expect(found.membership.current.id).toBe(federation.config.id);
    expect(found.fingerprint).toEqual(fingerprintOf(federation.config.id));
    const invite = parseInvite(found.invite);
    expect(invite.guardianUrls).toHaveLength(5);
    expect(invite.guardianUrls[0]).toBe(url);
    expect(invite.enrolmentToken).toBeUndefined();
    const joined = await clock.drive(join(context, found.invite));
    expect(joined.federationId).toBe(federation.config.federationId);
  });

  it("throws ANSWER_INVALID for a config that lacks a guardian's signature", async () => {
    const { context } = setUp();
    const other = buildFederation({ guardians: 3, seed: 'another' });
    const text = other.config.statement.text.replace(/"signatures":\[\{[^}]*\},?/, '"signatures":[');
    const membership = { founding: text, successors: [], instances: [], terms: [] };
    const answer = { membership, announcements: [], node: { index: 1, softwareVersion: '1', time: 1 } };
    const transport = { send: async () => ({ status: 200, body: answer }) };
    await expect(findFederation({ ...context, transport }, url)).rejects.toMatchObject({
      name: 'InvalidAnswerError',
      code: 'ANSWER_INVALID',
    });
  });

  it('accepts a URL with capitals, quotes, a fragment and no scheme', async () => {
    const { context } = setUp();
    const found = await findFederation(context, ` “${url.toUpperCase().replace('HTTPS://', '')}/#/recover”.`);
    expect(found.membership.current.id).toBe(federation.config.id);
  });

  it.each([
    ['wk1qqq', 'ADDRESS_INVALID'],
    ['https://a:b@guardian.example', 'ADDRESS_INVALID'],
    ['http://guardian.example', 'ADDRESS_INSECURE'],
  ])('rejects %s with %s', async (text, code) => {
    await expect(findFederation(setUp().context, text)).rejects.toMatchObject({ code });
  });

  it('throws GUARDIAN_UNREACHABLE if the node does not respond', async () => {
    const { context } = setUp();
    await expect(findFederation(context, 'https://nobody.example')).rejects.toMatchObject({
      code: 'GUARDIAN_UNREACHABLE',
    });
  });
});
