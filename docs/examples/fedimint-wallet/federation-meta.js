/** The meta that a Fedimint federation agrees on, by nothing but its invite. */
import { WalletDirector } from '@fedimint/core';
import { WasmWorkerTransport } from '@fedimint/transport-web';

const PATIENCE_MS = 15_000;
const fedimint = new WalletDirector(new WasmWorkerTransport(), true);
fedimint.setLogLevel('warn');

/** Asks one guardian, by its own API. */
function ask(url, method, params) {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url);
    const timer = setTimeout(() => socket.close(), PATIENCE_MS);
    socket.onopen = () => {
      socket.send(JSON.stringify({ jsonrpc: '2.0', id: 0, method, params: [{ auth: null, params }] }));
    };
    socket.onmessage = ({ data }) => {
      const { result } = JSON.parse(data);
      // Null is an answer as well: nothing was submitted yet.
      if (result !== undefined) resolve(result);
      socket.close();
    };
    socket.onclose = () => {
      clearTimeout(timer);
      reject(new Error(`no answer from ${url}`));
    };
  });
}

/** What enough guardians say alike: with fewer, those who are false could choose it. */
function agreed(answers) {
  const enough = answers.length - Math.floor((answers.length - 1) / 3);
  const votes = new Map();
  const counted = answers.map(async (answer) => {
    const said = await answer;
    votes.set(said, (votes.get(said) ?? 0) + 1);
    if (votes.get(said) < enough) throw new Error('not enough yet');
    return said;
  });
  return Promise.any(counted).catch(() => {
    throw new Error('Too few guardians of this federation agree on its meta. Try again later.');
  });
}

/** Fields of the meta. Fedimint's client has checked by then that the guardians are those whom the invite names. */
export async function federationMeta(invite) {
  const { config } = await fedimint.previewFederation(invite).catch((reason) => {
    throw new Error(`Fedimint: ${reason}`);
  });
  const { api_endpoints: guardians, meta } = config.global;
  const module = Object.keys(config.modules).find((id) => config.modules[id].kind === 'meta');
  if (module === undefined) return meta;
  const asked = Object.values(guardians).map(async ({ url }) => {
    const consensus = await ask(url, `module_${module}_get_consensus`, 0);
    return consensus?.value ?? null;
  });
  const hex = await agreed(asked);
  // Until guardians submit another, it is what they founded the federation with.
  if (hex === null) return meta;
  return JSON.parse(decodeURIComponent(hex.replace(/../g, '%$&')));
}
