// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { TermsProposalView } from '@wardkeep/operator';
import { parseInvite } from '@wardkeep/protocol/internal';
import {
  eventually,
  type FederationNode,
  startFederationWithHome,
  type NodeFederation,
} from '../../testing/test-federation.js';

let federation: NodeFederation;
let first: FederationNode;
let second: FederationNode;
let third: FederationNode;

beforeAll(async () => {
  federation = await startFederationWithHome(3);
  [first, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
});
afterAll(() => federation.stop());

const rulesOf = async (node: FederationNode): Promise<{ name: string; policies: object }> =>
  (await node.admin('GET', '/federation')).config;
const proposalsOn = async (node: FederationNode): Promise<TermsProposalView[]> =>
  (await node.admin('GET', '/federation/terms')).proposals;
/** Signs terms with the current policies, the given name and any overriding fields. */
const sign = async (node: FederationNode, name: string, fields: object = {}) => {
  const { policies } = await rulesOf(node);
  return node.call('console', 'POST', '/admin/v1/federation/terms', { body: { name, policies, ...fields } });
};
const codeOf = async (answer: ReturnType<typeof sign>): Promise<string> => (await answer).body.code;
const inForce = async (name: string) => {
  for (const node of federation.nodes) await eventually(async () => (await rulesOf(node)).name === name);
};

describe('when a guardian proposes new terms (name and policies)', () => {
  it('shows the proposal to peers, and applies it once q guardians have signed it', async () => {
    const { policies } = await rulesOf(first);
    const slower = { ...policies, recoveryDelaySeconds: 14 * 86_400 };
    const { body } = await sign(first, 'Harbour mint', { policies: slower });
    const [proposal] = body.proposals as TermsProposalView[];
    expect(proposal).toMatchObject({ number: 1, name: 'Harbour mint', policies: slower, signedBy: [1] });
    await eventually(async () => (await proposalsOn(second)).length === 1);
    expect(await proposalsOn(second)).toEqual([proposal]);
    expect((await rulesOf(second)).name).toBe('Test');
    await sign(second, 'Harbour mint', { number: 1, policies: slower });
    await inForce('Harbour mint');
    expect((await rulesOf(third)).policies).toEqual(slower);
    expect(await proposalsOn(first)).toEqual([]);
    const { code } = await third.admin('POST', '/invites', {});
    expect(parseInvite(code).federationName).toBe('Harbour mint');
  });

  it('throws TERMS_DELAY_TOO_SHORT for a recovery of less than seven days, and signs nothing', async () => {
    const policies = { ...(await rulesOf(first)).policies, recoveryDelaySeconds: 86_400 };
    expect(await codeOf(sign(first, 'Hasty mint', { policies }))).toBe('TERMS_DELAY_TOO_SHORT');
    expect(await proposalsOn(first)).toEqual([]);
  });

  it('signs and audits the same terms once for concurrent requests', async () => {
    const again = () => sign(first, 'Pier mint', { number: 2 });
    const answers = await Promise.all([again(), again()]);
    expect(answers.map(({ status }) => status)).toEqual([200, 200]);
    const logged = async () => (await first.admin('GET', '/log?type=federation-terms')).entries.length as number;
    await eventually(async () => (await logged()) === 3);
    expect((await first.admin('GET', '/log/equivocations')).equivocations).toEqual([]);
    const { entries: acts } = await first.admin('GET', '/audit?limit=500');
    expect(acts.filter(({ action }: { action: string }) => action === 'federation.terms')).toHaveLength(2);
  });
});

describe('when two guardians propose at the same time', () => {
  it('throws TERMS_RIVAL_SIGNED for a rival with the same number, which can be proposed again', async () => {
    await sign(first, 'Quay mint', { number: 7 });
    await sign(second, 'Lock mint', { number: 7 });
    await eventually(async () => (await proposalsOn(second)).filter(({ number }) => number === 7).length === 2);
    expect(await codeOf(sign(second, 'Quay mint', { number: 7 }))).toBe('TERMS_RIVAL_SIGNED');
    const { proposals } = (await sign(second, 'Quay mint')).body as { proposals: TermsProposalView[] };
    const anew = proposals.find(({ name, signedBy }) => name === 'Quay mint' && signedBy.includes(2));
    expect(anew?.number).toBe(3);
  });

  it('throws TERMS_OUTDATED for a proposal below the number in force', async () => {
    await sign(third, 'Lock mint', { number: 7 });
    await inForce('Lock mint');
    expect(await codeOf(sign(first, 'Quay mint', { number: 3 }))).toBe('TERMS_OUTDATED');
    expect(await proposalsOn(first)).toEqual([]);
  });

  it('throws BODY_INVALID for invalid policies', async () => {
    const { policies } = await rulesOf(first);
    expect(await codeOf(sign(first, 'Test', { policies: { ...policies, payloadBytes: 1 } }))).toBe('BODY_INVALID');
  });
});
