/** The playground's buttons. Each returns a sentence about what it did. Guardians act through their consoles, as operators could. */
import type { BackupMatchRequest, CaseView } from '@wardkeep/operator';
import { backupIdField } from '@wardkeep/protocol/internal';
import { until } from '../demo/dev-federation.js';
import type { DevNode } from '../demo/dev-node.js';
import { ignoreCodes } from '../e2e/harness/wait.js';
import type { Stage } from './stage.js';

/** Guardians begin a wait at slightly different times. */
const MARGIN_MS = 10 * 60_000;

const namesOf = (nodes: readonly DevNode[]): string =>
  new Intl.ListFormat('en-GB').format(nodes.map(({ plan }) => plan.name));
const liveCases = async ({ console }: DevNode) => (await console.send('cases', { query: { status: 'live' } })).cases;

function untilCase(node: DevNode, claimId: string, isReady: (found: CaseView) => boolean): Promise<CaseView> {
  return until(`${node.plan.name} to catch up with the claim`, async () => {
    const found = await node.console.send('case', { params: { claimId } }).catch(ignoreCodes('CLAIM_NOT_FOUND'));
    return found !== undefined && isReady(found) ? found : null;
  });
}

/** These guardians believe whatever the claimant has typed. */
function asTyped(identity: CaseView['identity']) {
  if (identity === null) throw new Error('the guardians cannot read a name in this claim');
  return { surname: identity.surname, givenNames: identity.givenNames, dateOfBirth: identity.dateOfBirth };
}

/** These guardians know the owner, and hear her number. She has lost her phone just now. */
function matchOf({ backups }: CaseView, { story, clock }: Stage): BackupMatchRequest | undefined {
  const backupId = backups.find(({ byName }) => byName !== undefined)?.backupId;
  if (backupId === undefined) return undefined;
  const { ownerContact: stated } = story;
  const known = { kind: 'member', backupId: backupIdField.parse(backupId) } as const;
  return { grounds: stated === undefined ? [known] : [known, { kind: 'contact', stated }], lostAt: clock.now() };
}

/** Sends the prepared warnings, as the guardian would from her own phone. */
async function tellOwners({ console, plan }: DevNode, stage: Stage): Promise<void> {
  for (const { id, messages } of (await console.send('ownerCalls')).calls) {
    const from = plan.name;
    stage.mail.push(
      ...messages.map(({ number, text }) => ({ from, to: number, subject: 'SMS from a guardian', text })),
    );
    await console.send('finishOwnerCall', { params: { id } });
  }
}

async function approve(node: DevNode, claimId: string, stage: Stage): Promise<void> {
  const found = await untilCase(
    node,
    claimId,
    ({ heirs, identityStatus }) => heirs !== null || identityStatus !== 'pending',
  );
  const { heirs, identity, ownDecision } = found;
  if (ownDecision !== null) return;
  const date = new Date(stage.clock.now()).toISOString().slice(0, 10);
  const death = heirs && {
    names: heirs.names.map((each) => asTyped(each.identity)),
    date,
    check: 'register' as const,
    independent: true as const,
  };
  await node.console.send('vote', {
    params: { claimId },
    body: {
      decision: 'approve',
      identity: asTyped(heirs === null ? identity : heirs.claimant),
      method: 'in-person',
      documents: ['passport'],
      ...(death ? { death } : { match: matchOf(found, stage) }),
    },
  });
  await tellOwners(node, stage);
}

/** Confirms that the claimants are the people whom the deceased has named. */
async function matchHeirs(node: DevNode, { claimId, heirs, backups }: CaseView): Promise<void> {
  if (heirs === null || heirs.matches.some(({ name }) => name === node.plan.name)) return;
  const matched = backups.flatMap(({ backupId, heirs: terms }) => {
    const named = terms?.named ?? [];
    const persons = named.flatMap(({ sameAs, digest }) =>
      sameAs === null ? [] : { personId: sameAs, executorDigest: digest },
    );
    return persons.length === 0 ? [] : [[backupId, { backupId, persons }] as const];
  });
  if (matched.length === 0) return;
  const seen = (['death', 'identity'] as const).map((kind) => ({ kind, digest: null }));
  await node.console.send('match', { params: { claimId }, body: { seen, backups: [...new Map(matched).values()] } });
}

/** The visitor plays the first guardian, and these buttons play the others. */
export function shortcuts(stage: Stage): Record<string, () => Promise<string>> {
  const { federation, clock } = stage;
  const { first } = federation;
  const others = (isUp: boolean): DevNode[] => federation.nodes.filter((node) => node !== first && node.isUp === isUp);
  const switchOn = async (): Promise<void> => {
    await Promise.all(others(false).map((node) => node.start()));
    await federation.untilReady(federation.nodes);
  };
  return {
    async enrol() {
      if (stage.story.isEnrolled) return '';
      await switchOn();
      await stage.story.skipEnrolment();
      return 'Amina has made her backup without you.';
    },
    async approve() {
      const cases = (await liveCases(first)).filter(({ status }) => status !== 'vetoed' && status !== 'released');
      const voters = others(true);
      if (cases.length === 0) return 'There is no claim to approve. Start one on the new phone, or as the heir.';
      if (voters.length === 0) return 'The other guardians are switched off.';
      let missing = 0;
      for (const { claimId, ownDecision, approvalsNeeded } of cases) {
        await Promise.all(voters.map((node) => approve(node, claimId, stage)));
        const expected = voters.length + Number(ownDecision === 'approve');
        const { approvals } = await untilCase(first, claimId, (found) => found.approvals >= expected);
        missing = Math.max(missing, approvalsNeeded - approvals);
        if (approvals < approvalsNeeded) continue;
        const isSearched = (found: CaseView): boolean =>
          found.approvedAt !== null && found.identityStatus !== 'pending';
        for (const node of voters) await matchHeirs(node, await untilCase(node, claimId, isSearched));
      }
      const rest =
        missing === 0
          ? ''
          : ` That is ${missing} too few: approve as ${first.plan.name}, or switch a guardian on. Then press this again.`;
      return `${namesOf(voters)} approved.${rest}`;
    },
    async skip() {
      const cases = (await Promise.all([first, ...others(true)].map(liveCases))).flat();
      const end = Math.max(...cases.map((each) => each.progress.waitEndsAt ?? 0));
      if (end <= clock.now()) return 'No claim is waiting. A wait begins once enough guardians have approved.';
      const days = Math.ceil((end - clock.now()) / 86_400_000);
      clock.skipTo(end + MARGIN_MS);
      return `${days === 1 ? 'A day has' : `${days} days have`} passed.`;
    },
    async off() {
      const node = others(true).at(-1);
      if (node === undefined) return 'The other guardians are switched off already.';
      await node.stop();
      return `${node.plan.name} is switched off. Three guardians are needed.`;
    },
    async on() {
      await switchOn();
      return 'All guardians are on.';
    },
    async restart() {
      await stage.startOver();
      return 'Everything is back at the beginning.';
    },
  };
}
