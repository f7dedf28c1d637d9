import { describe, expect, it } from '@jest/globals';
import { buildFederation, FakeClock } from '@wardkeep/testing';
import { HelloError } from '../../peers/hello.client.js';
import { PreflightService } from './preflight.service.js';

describe('when the probe of a peer is slow', () => {
  const { config } = buildFederation();
  const peers = config.guardians.length - 1;

  /** Asks for a report, and again 4 seconds later while the probes still run. */
  async function askTwice(respond: () => { clockDifferenceMs: number }) {
    const clock = new FakeClock();
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    const hello = {
      probes: 0,
      probe() {
        this.probes += 1;
        return released.then(respond);
      },
    };
    const own = { key: config.guardians[0]!.signingKey };
    const [none, homes] = [{} as never, { find: async () => null } as never];
    const preflight = new PreflightService(own as never, hello as never, none, none, clock, none, homes);
    const first = preflight.report(config);
    await clock.advance(4000);
    const second = preflight.report(config);
    release();
    await Promise.all([first, second]);
    return { preflight, hello };
  }

  it('shares the running probes between requests, and caches their success', async () => {
    const { preflight, hello } = await askTwice(() => ({ clockDifferenceMs: 0 }));
    const { reached } = await preflight.report(config);
    expect(reached.filter(({ ok }) => ok)).toHaveLength(peers);
    expect(hello.probes).toBe(peers);
  });

  it('probes again after they have failed', async () => {
    const { preflight, hello } = await askTwice(() => {
      throw new HelloError('PEER_TIMEOUT');
    });
    expect(hello.probes).toBe(peers);
    await preflight.report(config);
    expect(hello.probes).toBe(2 * peers);
  });
});
