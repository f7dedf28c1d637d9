import { readState } from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { EXIT } from '@wardkeep/cli/dist/command/exit-codes.js';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mustSucceed, wardkeep } from '../e2e/support/wardkeep.js';
import { findSecrets, readFolder } from '../faults/secret-scan.js';
import { foundThreeNodeFederation, inviteFrom } from './demo-steps.js';
import { claimAsHeir, decideOn } from './demo-claims.js';
import { makeFamily, type DemoFamily } from './demo-family.js';
import type { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

/** The invite, and the ids of Anna's two backups. */
interface Estate {
  readonly invite: string;
  readonly will: string;
  readonly wallet: string;
}

/** Inheritance: a false claim is vetoed, and the real heirs receive the secrets. */
export async function runInheritanceDemo(story: Story, scratch: Scratch): Promise<void> {
  story.chapter('Three people whom Anna knows each run a guardian node; any two can release her backups');
  const federation = await foundThreeNodeFederation(story, scratch, 3);
  const family = await makeFamily(join(scratch.folder, 'family'));
  const left = await enrolEstate(story, federation, family);
  await vetoFalseClaim(story, federation, family, left);
  await inherit(story, federation, family, left);
  await checkHeirsLackOwnerKey(story, family);
  await federation.stop();
}

async function enrolEstate(story: Story, federation: DevFederation, family: DemoFamily): Promise<Estate> {
  story.chapter('Anna leaves a will to her notary, and her wallet to her husband and her sister');
  const { code: invite } = await inviteFrom(federation);
  const anna = ['--state', family.device('anna')];
  await mustSucceed('join', invite, ...anna);
  const enrol = async (of: 'will' | 'wallet', ...more: string[]): Promise<string> => {
    const files = ['--identity-file', family.papers('anna'), '--secret-file', family.secret(of)];
    const { backupId } = await mustSucceed('enrol', ...files, '--policy-file', family.policy(of), ...more, ...anna);
    return String(backupId);
  };
  const words = ['--memorable-file', family.at('memorable'), '--phrase-file', family.at('phrase')];
  const left = await story.time('enrol two backups', async () => ({
    will: await enrol('will', '--path', 'inheritance'),
    wallet: await enrol('wallet', '--path', 'both', ...words),
  }));
  story.tell(
    'The will has only an inheritance path. Its heir is Nils Berg, the notary.',
    'The wallet also has a recovery path for Anna. To inherit it, Lars and Maja must claim jointly and enter a secret phrase:',
    `“${family.phrase}”`,
  );
  return { invite, ...left };
}

async function vetoFalseClaim(
  story: Story,
  federation: DevFederation,
  family: DemoFamily,
  left: Estate,
): Promise<void> {
  story.chapter('An impostor with forged documents poses as the notary and reports Anna’s death');
  const { will, invite } = left;
  const thief = ['--state', family.device('thief')];
  const words = await story.time('open and approve a false claim', async () => {
    const claim = await claimAsHeir(invite, family, { heir: 'nils', device: 'thief' });
    await decideOn(federation, family, claim, { heir: 'nils', backup: will, seen: ['death', 'identity'] });
    return claim.words;
  });
  story.tell(
    'Two guardians approve the claim. During the waiting period (weeks, but seconds here), Anna runs a check-up.',
  );
  const anna = ['--state', family.device('anna')];
  const { claims } = await mustSucceed('check-up', ...anna);
  const isSeen = (claims as { words: string[]; kind: string }[]).some(
    (each) => each.words.join(' ') === words && each.kind === 'inheritance',
  );
  if (!isSeen) throw new Error('the check-up does not show the false claim');
  await story.time('veto the claim', () => mustSucceed('veto', words, '--backup', will, ...anna));
  const taken = await wardkeep(['claim', 'recover', '--backup', will, '--out', family.at('stolen'), ...thief]);
  if (taken.code !== EXIT.refused && taken.code !== EXIT.notApproved)
    throw new Error(`a vetoed claim ended with ${String(taken.code)} ${JSON.stringify(taken.json)}`);
  story.tell('The check-up shows the inheritance claim. Anna vetoes it, so nothing is released despite the approvals.');
}

async function inherit(story: Story, federation: DevFederation, family: DemoFamily, left: Estate): Promise<void> {
  const { invite, will, wallet } = left;
  story.chapter('Years later Anna dies. Her sister Maja has already died');
  const [forWallet, forWill] = await story.time('open two claims, add a stand-in and upload evidence', async () => {
    const [lars, nils] = await Promise.all([
      claimAsHeir(invite, family, { heir: 'lars', otherName: 'born' }),
      claimAsHeir(invite, family, { heir: 'nils' }),
    ]);
    const nora = ['--identity-file', family.papers('nora'), '--state', family.device('nora')];
    await mustSucceed('claim', 'join', invite, lars.claimId, ...nora);
    await mustSucceed('case', 'admit', lars.claimId, '--dir', federation.first.plan.folder);
    const state = ['--state', family.device('lars')];
    await mustSucceed('claim', 'add-evidence', family.at('death.pdf'), '--kind', 'death', ...state);
    await mustSucceed('claim', 'add-evidence', family.at('probate.pdf'), '--kind', 'appointment', ...state);
    return [lars, nils] as const;
  });
  story.tell(
    'Lars claims the wallet and also gives Anna’s birth name. Nils Berg claims the will.',
    'A court has appointed Nora Sandberg as Maja’s stand-in. She joins from her own phone, with her own verification words.',
    'After one guardian admits the claim, Lars uploads the encrypted death certificate and probate document to all guardians.',
  );
  await story.time('approve and match on two guardians', async () => {
    const seen = ['death=1', 'appointment=2', 'identity'];
    const standIn = { people: 2, documents: 2, persons: ['b=stand-in'] };
    await Promise.all([
      decideOn(federation, family, forWallet, { heir: 'lars', backup: wallet, seen, ...standIn }),
      decideOn(federation, family, forWill, { heir: 'nils', backup: will, seen: ['death', 'identity'] }),
    ]);
  });
  story.tell(
    'Each of two guardians enters the names from the documents, records how the death was verified, and selects Anna’s backup.',
    'A guardian sees Anna’s instruction only after approving: “Call my husband before you believe anybody.”',
  );

  story.chapter(
    'The heirs wait. The waiting period doubles when no notice has reached the owner or a stand-in takes part',
  );
  await story.time('wait for the waiting period', async () => {
    for (const heir of ['lars', 'nils'] as const)
      await mustSucceed('claim', 'status', '--wait', '--state', family.device(heir));
  });
  await story.time('recover the will and the wallet', async () => {
    await Promise.all([
      take(family, 'nils', 'will', family.will),
      take(family, 'lars', 'wallet', family.seed, '--memorable-file', family.at('phrase')),
    ]);
  });
  story.tell(`“${family.will}”`, `“${family.seed}”`, 'Both recovered secrets match the originals.');
}

async function take(
  family: DemoFamily,
  heir: 'lars' | 'nils',
  what: string,
  expected: string,
  ...more: string[]
): Promise<void> {
  const out = join(family.device(heir), what);
  await mustSucceed('claim', 'recover', '--out', out, ...more, '--state', family.device(heir));
  if ((await readFile(out, 'utf8')) !== expected) throw new Error(`the recovered ${what} differs from the original`);
}

/** Checks that no heir's device holds Anna's owner key, which would let it act as her. */
async function checkHeirsLackOwnerKey(story: Story, family: DemoFamily): Promise<void> {
  story.chapter('The heirs do not receive Anna’s owner key');
  const store = await fileStore(family.device('anna'));
  const { owners } = await readState({ store });
  await store.release();
  const keys = owners.map(({ seed }) => ({ name: 'owner key', value: seed.reveal() }));
  const findIn = async (who: 'anna' | 'lars' | 'nils' | 'nora') =>
    findSecrets(await readFolder(family.device(who)), keys);
  if ((await findIn('anna')).length === 0)
    throw new Error('the search did not find the owner key on Anna’s own device');
  for (const heir of ['lars', 'nils', 'nora'] as const) {
    if ((await findIn(heir)).length > 0) throw new Error(`the device of ${heir} holds an owner key`);
  }
  story.tell(
    'A search finds the owner key on Anna’s phone and on none of the heirs’ devices, so they cannot act as the owner.',
  );
}
