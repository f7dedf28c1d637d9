import type { TypedMember } from '@wardkeep/operator';
import { inviteKeyOf, parseInvite, publicKeyText } from '@wardkeep/protocol/internal';
import { callConsole, waitFor, type Answer, type GuardianNode } from '../../harness/index.js';

/** Adds a person to a guardian's member list. @returns Her id. */
export async function addMember(node: GuardianNode, person: TypedMember): Promise<string> {
  const { rows } = await node.post('/admin/v1/member-list', { members: [person] });
  if (rows[0].outcome === 'refused') throw new Error(`member was refused: ${String(rows[0].code)}`);
  return rows[0].memberId;
}

/** Confirms a member's new name. */
export const renameMember = ({ folder }: GuardianNode, memberId: string, person: TypedMember): Promise<Answer> =>
  callConsole(`${folder}/node.sock`, 'PUT', `/admin/v1/member-list/${memberId}`, person);

export const membersOf = async (node: GuardianNode): Promise<Answer[]> =>
  (await node.get('/admin/v1/member-list')).members;

/** Waits until guardians know an invite or a slip that is still open. */
export async function untilHonoured(nodes: readonly GuardianNode[], code: string): Promise<void> {
  const tokenKey = publicKeyText(inviteKeyOf(parseInvite(code).enrolmentToken!));
  const request = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ tokenKey }),
  };
  for (const { name, url } of nodes)
    await waitFor(`${name} to know the slip`, async () => (await fetch(`${url}/v1/enrolments/invite`, request)).ok);
}

/** The code of a member's slip from the first of some guardians, once all of them know it. */
export async function slipFrom(nodes: readonly GuardianNode[], memberId: string): Promise<string> {
  const { code } = await nodes[0]!.post(`/admin/v1/member-list/${memberId}/slip`, {});
  await untilHonoured(nodes, code);
  return code;
}
