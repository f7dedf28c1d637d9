import { describe, expect, it } from '@jest/globals';
import type { FederationView } from '@wardkeep/client/browser';
import { portalUrl } from './portal-url.js';

const federationOf = (...urls: string[][]): Pick<FederationView, 'guardians'> => ({
  guardians: urls.map((own, at) => ({ index: at + 1, name: '', contact: '', urls: own }) as never),
});

describe('when a link for others is made', () => {
  const federation = federationOf(['http://127.0.0.1:1'], ['https://b.example'], ['https://c.example/ward']);

  it('points to the guardian that serves this page', () => {
    expect(portalUrl(federation, 'https://c.example/ward/#/kit/1')).toBe('https://c.example/ward');
  });

  it.each(['http://localhost:4000/', 'file:///wardkeep/index.html', 'https://b.example.evil/'])(
    'points to the first guardian with https if the page is at %s',
    (page) => expect(portalUrl(federation, page)).toBe('https://b.example'),
  );

  it('is undefined when no guardian has https', () => {
    expect(portalUrl(federationOf(['http://127.0.0.1:1'], []), 'http://127.0.0.1:1/')).toBeUndefined();
  });
});
