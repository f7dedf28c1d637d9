/** The wallet's Fedimint half: its mnemonic, its invites and a client for each federation. */
import { WalletDirector } from '@fedimint/core';
import { WasmWorkerTransport } from '@fedimint/transport-web';

export const APP = 'Wardkeep example wallet';
/** The web SDK has no other. */
export const WALLET_NUMBER = 0;
const META_TIMEOUT_MS = 15_000;

async function openDatabase(file) {
  const director = new WalletDirector(new WasmWorkerTransport(), file, true);
  // From the level `info` on, the SDK logs the words that `setMnemonic` gets.
  director.setLogLevel('none');
  await director.initialize(file);
  return director;
}

const seedDatabase = openDatabase('seed.db');
const invitesFile = async () =>
  (await navigator.storage.getDirectory()).getFileHandle('invites.json', { create: true });
const idOf = async (invite) => (await (await seedDatabase).parseInviteCode(invite)).federation_id;

async function saveInvites(invites) {
  const file = await (await invitesFile()).createWritable();
  await file.write(JSON.stringify(invites));
  await file.close();
}

/** The wallet as Wardkeep takes it; null if this device has none. */
export async function findWallet() {
  const words = await (await seedDatabase).getMnemonic();
  if (words === null) return null;
  const invites = JSON.parse(await (await (await invitesFile()).getFile()).text());
  return { mnemonic: words.join(' '), invites, app: APP, walletNumber: WALLET_NUMBER };
}

/** Saves a restored wallet, or without `mnemonic` a new one. The mnemonic goes last, so a wallet never lacks its invites. */
export async function saveWallet({ invites, mnemonic }) {
  const director = await seedDatabase;
  if (await director.hasMnemonicSet()) throw new Error('This device already has a wallet.');
  await saveInvites(invites);
  await (mnemonic === undefined ? director.generateMnemonic() : director.setMnemonic(mnemonic.split(' ')));
}

export async function addFederation(invite) {
  const { invites } = await findWallet();
  const { federation_id: id } = await (await seedDatabase).previewFederation(invite);
  if (!(await Promise.all(invites.map(idOf))).includes(id)) await saveInvites([...invites, invite]);
}

/**
 * Runs `work` with a federation's client. Each has its own database, because the SDK's services reach only the default
 * client of a database.
 *
 * @param mnemonic - null for a throwaway one, which never holds money
 */
async function withClient(invite, mnemonic, work) {
  const isThrowaway = mnemonic === null;
  const director = await openDatabase(`${await idOf(invite)}${isThrowaway ? '-meta' : ''}.db`);
  const client = await director.createWallet();
  try {
    if (!(await director.hasMnemonicSet()))
      await (isThrowaway ? director.generateMnemonic() : director.setMnemonic(mnemonic.split(' ')));
    await client.open().catch(async (reason) => {
      if (!String(reason).includes('not initialized')) throw reason;
      // Joining with a used mnemonic can lose money, and recovering with an unused one only takes longer.
      const hasJoined = await client.joinFederation(invite, { forceRecover: !isThrowaway });
      if (!hasJoined) throw new Error('This federation could not be joined. Try again later.');
    });
    return await work(client);
  } finally {
    await client.cleanup();
  }
}

/** Starts or continues the recovery of a federation's e-cash, then returns its name and balance. */
export async function openFederation(invite, mnemonic) {
  await withClient(invite, mnemonic, (client) => client.recovery.waitForAllRecoveries());
  // Until it is opened again, a recovered client lacks its modules and reports a balance of zero.
  return withClient(invite, mnemonic, async (client) => ({
    name: (await client.federation.getConfig()).meta.federation_name ?? 'Unnamed federation',
    msats: await client.balance.getBalance(),
  }));
}

/** The meta that a threshold of guardians agrees on. Only a joined client can ask, and a restore has no mnemonic yet. */
export function consensusMeta(invite) {
  return withClient(invite, null, async ({ federation }) => {
    const { meta, modules } = await federation.getConfig();
    if (!Object.values(modules).some(({ kind }) => kind === 'meta')) return meta;
    // The SDK keeps asking while guardians disagree.
    const timeout = new Promise((_, reject) => {
      setTimeout(reject, META_TIMEOUT_MS, new Error('Too few guardians of this federation agree. Try again later.'));
    });
    // The config's meta applies until guardians submit another.
    return (await Promise.race([federation.getMetaConsensusValue(), timeout]))?.value ?? meta;
  });
}
