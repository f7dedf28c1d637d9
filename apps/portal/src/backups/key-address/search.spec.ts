import { describe, expect, it } from '@jest/globals';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { hasKeysInUse, nextLink } from './search.js';

const [A, B, C] = ['https://a.example', 'https://b.example/ward', 'https://c.example'];

/** Follows the links from A as a browser without keys does, and returns the URLs visited. */
async function visit({ down = [''], tried = [A], landsOn = (url: string) => url }): Promise<string[]> {
  const probe = (url: string) => (down.includes(url) ? Promise.reject(new Error('down')) : Promise.resolve());
  const visited: string[] = [];
  while (tried.length > 0 && visited.length < 10) {
    const at = landsOn(visited.at(-1) ?? A);
    const urls = [A, B, C].filter((url) => url !== at);
    const link = await nextLink({ tried, here: new URL(at).origin, urls, probe });
    visited.push(link.startsWith('#') ? at : link.split('/#')[0]!);
    tried = new URLSearchParams(link.split('?')[1]).getAll('tried');
  }
  return visited;
}

describe('when no address has the keys', () => {
  it.each([
    ['visits each once, and returns', {}, [B, C, A]],
    ['skips a guardian that is down', { down: [B] }, [C, A]],
    ['stays if all are down', { down: [B, C] }, [A]],
    ['ends although an address redirects', { landsOn: (url: string) => (url === B ? A : url) }, [B, C, A]],
    ['never goes to an address that only the link names', { tried: ['https://other.example', 'no url'] }, [B, C, C]],
  ])('%s', async (_title, conditions, expected) => {
    expect(await visit(conditions)).toEqual(expected);
  });
});

describe('when the search reaches an address', () => {
  it.each([
    [{}, false],
    [{ backups: [{ backupId: 'taken' }], claims: [{ isFinished: true }] }, false],
    [{ backups: [{ backupId: 'taken' }, { backupId: 'will' }] }, true],
    [{ claims: [{}] }, true],
    [{ enrolments: [{}] }, true],
    [{ joins: [{}] }, true],
  ])('with %j, stops: %s', (stored, stops) => {
    const overview = { backups: [], enrolments: [], claims: [], joins: [], ...stored } as unknown as DeviceOverview;
    expect(hasKeysInUse(overview, ['taken'])).toBe(stops);
  });
});
