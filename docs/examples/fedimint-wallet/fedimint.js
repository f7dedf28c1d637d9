/** The wallet's Fedimint half: its mnemonic, its invites and a client for each federation. */
import { WalletDirector } from '@fedimint/core';
import { WasmWorkerTransport } from '@fedimint/transport-web';

export const APP = 'Wardkeep example wallet';
/** The web SDK has no other. */
export const WALLET_NUMBER = 0;
const META_TIMEOUT_MS = 15_000;
const PREVIEW_TIMEOUT_MS = 30_000;
/** After this long without a balance, the user is told why. The client keeps trying. */
const PATIENCE_MS = 40_000;

/** The SDK keeps asking while guardians are silent or disagree. */
const within = (ms, message, work) =>
  Promise.race([work, new Promise((_, reject) => setTimeout(reject, ms, new Error(message)))]);

async function openDatabase(file) {
  const director = new WalletDirector(new WasmWorkerTransport(), file, true);
  // From the level `info` on, the SDK logs the words that `setMnemonic` gets.
  director.setLogLevel('none');
  await director.initialize(file);
  return director;
}

const seedDatabase = openDatabase('seed.db');
const idOf = async (invite) => (await (await seedDatabase).parseInviteCode(invite)).federation_id;
const fileOf = async (name) => (await navigator.storage.getDirectory()).getFileHandle(`${name}.json`, { create: true });
const load = (name) =>
  navigator.locks.request(name, async () =>
    JSON.parse((await (await (await fileOf(name)).getFile()).text()) || 'null'),
  );
const save = (name, value) =>
  navigator.locks.request(name, async () => {
    const file = await (await fileOf(name)).createWritable();
    await file.write(JSON.stringify(value));
    await file.close();
  });

/** The wallet as Wardkeep takes it; null if this device has none. */
export async function findWallet() {
  const words = await (await seedDatabase).getMnemonic();
  if (words === null) return null;
  return { mnemonic: words.join(' '), invites: await load('invites'), app: APP, walletNumber: WALLET_NUMBER };
}

/** Saves a restored wallet, or without `mnemonic` a new one. The mnemonic goes last, so a wallet never lacks the rest. */
export async function saveWallet({ invites, mnemonic }) {
  const director = await seedDatabase;
  if (await director.hasMnemonicSet()) throw new Error('This device already has a wallet.');
  await save('invites', invites);
  await save('origin', mnemonic === undefined ? 'created' : 'restored');
  await (mnemonic === undefined ? director.generateMnemonic() : director.setMnemonic(mnemonic.split(' ')));
}

/** Whether this device generated the mnemonic. The wallet never forgets a federation, so its invites name all that it has served. */
export const isNewSeed = async () => (await load('origin')) === 'created';

/** @returns whether any was new */
export function addInvites(invites) {
  return navigator.locks.request('adding invites', async () => {
    const known = await load('invites');
    if (invites.every((each) => known.includes(each))) return false;
    await save('invites', [...new Set([...known, ...invites])]);
    return true;
  });
}

/** Joins with the first of a federation's invites that leads to its guardians. */
async function join(client, invites, forceRecover) {
  const director = await seedDatabase;
  const previews = invites.map((each) => director.previewFederation(each).then(() => each));
  const invite = await within(PREVIEW_TIMEOUT_MS, 'no response', Promise.any(previews)).catch((cause) => {
    throw new Error('This federation does not respond. Try again later, or scan another guardian’s invite.', { cause });
  });
  if (!(await client.joinFederation(invite, { forceRecover })))
    throw new Error('This federation could not be joined. Try again later.');
}

/**
 * Runs `work` with a federation's client. Each has its own database, because the SDK's services reach only the default
 * client of a database. Without a mnemonic the client gets a throwaway one, which never holds money.
 */
async function withClient({ invites, mnemonic, mustRecover = false }, work) {
  const file = `${await idOf(invites[0])}${mnemonic === undefined ? '-meta' : ''}.db`;
  return navigator.locks.request(file, async () => {
    const director = await openDatabase(file);
    const client = await director.createWallet();
    try {
      if (!(await director.hasMnemonicSet()))
        await (mnemonic === undefined ? director.generateMnemonic() : director.setMnemonic(mnemonic.split(' ')));
      await client.open().catch((reason) => {
        if (!String(reason).includes('not initialized')) throw reason;
        return join(client, invites, mustRecover);
      });
      return await work(client);
    } finally {
      await client.cleanup();
    }
  });
}

/** A federation's name, its kinds of module, and an invite for each guardian. A scanned invite names only one. */
function inspect(invites) {
  return withClient({ invites }, async ({ federation }) => {
    const { meta, modules, api_endpoints: guardians } = await federation.getConfig();
    return {
      name: meta.federation_name ?? 'Unnamed federation',
      kinds: Object.values(modules).map(({ kind }) => kind),
      invites: await Promise.all(Object.keys(guardians).map((peer) => federation.getInviteCode(Number(peer)))),
    };
  });
}

/** The invite, and those of the federation's other guardians. */
export const allInvites = async (invite) => [...new Set([invite, ...(await inspect([invite])).invites])];

/**
 * Opens a federation, recovering its e-cash unless the mnemonic was made on this device, and follows its balance.
 *
 * @param show - gets `{ name, msats, mustRecover }` at each change, or `{ name, problem }` while the balance is unknown
 * @param onGuardians - is called if the wallet has gained invites, which its backup needs too
 */
export async function watchFederation(invites, mnemonic, { show, onGuardians }) {
  let stage = { problem: 'no-response' };
  const timer = setTimeout(() => show(stage), PATIENCE_MS);
  try {
    const { name, kinds, invites: all } = await inspect(invites);
    if (await addInvites(all)) onGuardians();
    // The SDK skips a module that it lacks, and then reports a finished recovery and a balance of zero.
    if (kinds.includes('mintv2') || !kinds.includes('mint')) return show({ name, problem: 'unsupported' });
    // Joining with a used mnemonic can lose money, so a wallet of unknown origin recovers too.
    const mustRecover = !(await isNewSeed());
    const setting = { invites: [...new Set([...invites, ...all])], mnemonic, mustRecover };
    if (mustRecover)
      await withClient(setting, ({ recovery }) => {
        stage = { name, problem: 'stalled' };
        return recovery.waitForAllRecoveries();
      });
    const onBalance = (msats) => {
      clearTimeout(timer);
      show({ name, msats, mustRecover });
    };
    // A recovered client has its modules only when opened again. It stays open, because the notes arrive afterwards.
    await withClient(setting, ({ balance }) => new Promise((_, reject) => balance.subscribeBalance(onBalance, reject)));
  } finally {
    clearTimeout(timer);
  }
}

/** The meta that a threshold of guardians agrees on. Only a joined client can ask, and a restore has no mnemonic yet. */
export function consensusMeta(invite) {
  return withClient({ invites: [invite] }, async ({ federation }) => {
    const { meta, modules } = await federation.getConfig();
    if (!Object.values(modules).some(({ kind }) => kind === 'meta')) return meta;
    const message = 'Too few guardians of this federation agree. Try again later.';
    // The config's meta applies until guardians submit another.
    return (await within(META_TIMEOUT_MS, message, federation.getMetaConsensusValue()))?.value ?? meta;
  });
}
