/** Fetches a Fedimint federation's consensus meta, given only its invite. */
import { WalletDirector } from '@fedimint/core';
import { WasmWorkerTransport } from '@fedimint/transport-web';

const TIMEOUT_MS = 15_000;
const fedimint = new WalletDirector(new WasmWorkerTransport(), true);
fedimint.setLogLevel('warn');

/** Calls one guardian's JSON-RPC API. */
function ask(url, method, params) {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url);
    const timer = setTimeout(() => socket.close(), TIMEOUT_MS);
    socket.onopen = () => {
      socket.send(JSON.stringify({ jsonrpc: '2.0', id: 0, method, params: [{ auth: null, params }] }));
    };
    socket.onmessage = ({ data }) => {
      const { result } = JSON.parse(data);
      // A null result means that no meta was submitted yet.
      if (result !== undefined) resolve(result);
      socket.close();
    };
    socket.onclose = () => {
      clearTimeout(timer);
      reject(new Error(`no response from ${url}`));
    };
  });
}

/** The value that a threshold of guardians returns, so that a dishonest minority cannot choose it. */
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

/** Returns the meta fields. Fedimint's client verifies the list of guardians against the invite. */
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
  // The config's meta applies until guardians submit another.
  if (hex === null) return meta;
  return JSON.parse(decodeURIComponent(hex.replace(/../g, '%$&')));
}
