import { describe, expect, it } from '@jest/globals';
import { NONCE_MARK, pageAsBuilt, pagePolicy } from './page-policy.js';

describe("the portal's Content Security Policy", () => {
  const policy = pagePolicy({ nonce: 'abc', origins: ['https://one.example', 'https://two.example'] });
  const rules = new Map(policy.split('; ').map((rule) => [rule.split(' ')[0], rule.split(' ').slice(1)] as const));

  it('denies by default, and allows only its own scripts and styles', () => {
    expect(rules.get('default-src')).toEqual(["'none'"]);
    expect(rules.get('script-src')).toEqual(["'self'", "'wasm-unsafe-eval'"]);
    expect(rules.get('style-src')).toEqual(["'self'", "'nonce-abc'"]);
    expect(policy).not.toMatch(/unsafe-inline|'unsafe-eval'|\*/);
  });

  it('allows only stylesheets on a page without a nonce', () => {
    expect(pagePolicy({ origins: [] })).toContain("; style-src 'self';");
  });

  it('allows connections only to its own origin and the guardians', () => {
    expect(rules.get('connect-src')).toEqual(["'self'", 'https://one.example', 'https://two.example']);
  });

  it('forbids framing, form submission and a base URI', () => {
    expect([rules.get('frame-ancestors'), rules.get('form-action'), rules.get('base-uri')]).toEqual(
      Array.from({ length: 3 }, () => ["'none'"]),
    );
  });
});

describe('when a served page is compared with what was built', () => {
  const built = `<meta name="csp-nonce" content="${NONCE_MARK}" /><p>text</p>`;

  it("replaces the nonce with the build's placeholder", () => {
    expect(pageAsBuilt(built.replace(NONCE_MARK, 'abc'))).toBe(built);
  });

  it('leaves a page without a nonce unchanged', () => {
    expect(pageAsBuilt('<p>text</p>')).toBe('<p>text</p>');
  });
});
