import { checkUp, type ClientContext, openFederation } from '@wardkeep/client/internal';
import { checkResponse, type Suite, withSignatureRequest } from '@wardkeep/protocol/internal';
import { enrolPerson } from '../../e2e/support/claims/people.js';
import { RunningFederation } from '../../e2e/harness/index.js';
import { ENVIRONMENT } from '../federation/bench-federation.js';
import { measureInterleaved } from '../frame/interleave.js';
import { rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';

const PLAIN = 'check-up, 3-of-5, suite 1';
const SIGNED = 'check-up, 3-of-5, suite 1 with signed responses';
const SUITE_2 = 'check-up, 3-of-5, suite 2';

/** Nodes sign on request in either suite, which separates the cost of signatures from that of suite 2's proofs. */
async function withSignatures(device: ClientContext): Promise<ClientContext> {
  const { config, urls } = await openFederation(device);
  const keys = new Map(config.guardians.map(({ index, signingKey }) => [urls.get(index)?.[0], signingKey]));
  const send: ClientContext['transport']['send'] = async (request) => {
    const { url, path } = request;
    if (path.startsWith('/v1/federation')) return device.transport.send(request);
    const key = keys.get(url.slice(0, -path.length))!;
    const body = withSignatureRequest(request.body as object, key, device.rng);
    const response = await device.transport.send({ ...request, body });
    if (checkResponse({ path, body }, response, [key]) !== 'valid') throw new Error('response is not signed');
    return response;
  };
  return { ...device, transport: { send } };
}

async function checkAll(device: ClientContext): Promise<void> {
  const { backups, outcomes } = await checkUp(device);
  if (backups[0]?.healthy !== 5) throw new Error(`check-up failed: ${JSON.stringify(outcomes)}`);
}

export const signedResponses: Section = {
  name: 'signed-responses',
  async measure({ quick }) {
    const federations: RunningFederation[] = [];
    const ownerIn = async (suite: Suite): Promise<ClientContext> => {
      const federation = await RunningFederation.found({ environment: { ...ENVIRONMENT, WARDKEEP_SUITE: suite } });
      federations.push(federation);
      return (await enrolPerson(federation)).device;
    };
    try {
      const plain = await ownerIn('wardkeep-1');
      const devices = { [PLAIN]: plain, [SIGNED]: await withSignatures(plain), [SUITE_2]: await ownerIn('wardkeep-2') };
      const variants = Object.entries(devices).map(([name, device]) => ({ name, run: () => checkAll(device) }));
      const medians = await measureInterleaved(
        variants,
        quick ? { rounds: 40, warmUp: 5 } : { rounds: 300, warmUp: 50 },
      );
      const figure = (name: string) => ({ name, value: medians.get(name)!, unit: 'ms' });
      const base = figure(PLAIN);
      return [rowOf(base), rowOf(figure(SIGNED), base, { atMost: 1.1 }), rowOf(figure(SUITE_2), base)];
    } finally {
      for (const federation of federations) await federation.close();
    }
  },
};
