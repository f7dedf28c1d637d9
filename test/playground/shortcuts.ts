/** The playground's buttons. Each returns a sentence about what it did. */
import type { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import * as acts from '@wardkeep/cli/dist/trial/guardian-acts.js';
import type { BackupMatchRequest, CaseView } from '@wardkeep/operator';
import type { Stage } from './stage.js';

const namesOf = (nodes: readonly DevNode[]): string =>
  new Intl.ListFormat('en-GB').format(nodes.map(({ plan }) => plan.name));

/** These guardians know the owner, and hear her number. She has lost her phone just now. */
function matchOf(found: CaseView, { story, clock }: Stage): BackupMatchRequest | undefined {
  const [known] = acts.memberGrounds(found);
  if (known === undefined) return undefined;
  const { ownerContact: stated } = story;
  return { grounds: stated === undefined ? [known] : [known, { kind: 'contact', stated }], lostAt: clock.now() };
}

async function approve(node: DevNode, claimId: string, stage: Stage): Promise<void> {
  await acts.approve(node, claimId, stage.clock.now(), (found) => matchOf(found, stage));
  stage.mail.push(...(await acts.tellOwners(node)).map((sent) => ({ ...sent, subject: 'SMS from a guardian' })));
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
      const cases = await acts.openCases(first);
      const voters = others(true);
      if (cases.length === 0) return 'There is no claim to approve. Start one on the new phone, or as the heir.';
      if (voters.length === 0) return 'The other guardians are switched off.';
      let missing = 0;
      for (const { claimId, ownDecision, approvalsNeeded } of cases) {
        await Promise.all(voters.map((node) => approve(node, claimId, stage)));
        const expected = voters.length + Number(ownDecision === 'approve');
        const { approvals } = await acts.untilCase(first, claimId, (found) => found.approvals >= expected);
        missing = Math.max(missing, approvalsNeeded - approvals);
        if (approvals < approvalsNeeded) continue;
        for (const node of voters) await acts.matchHeirs(node, await acts.untilCase(node, claimId, acts.isSearched));
      }
      const rest =
        missing === 0
          ? ''
          : ` That is ${missing} too few: approve as ${first.plan.name}, or switch a guardian on. Then press this again.`;
      return `${namesOf(voters)} approved.${rest}`;
    },
    async skip() {
      const end = await acts.findEndOfWaits([first, ...others(true)], clock.now());
      if (end === null) return 'No claim is waiting. A wait begins once enough guardians have approved.';
      const days = Math.ceil((end - clock.now()) / 86_400_000);
      await clock.skipTo(end + acts.MARGIN_MS);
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
