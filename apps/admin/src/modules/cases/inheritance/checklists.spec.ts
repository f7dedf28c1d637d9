import { describe, expect, it } from '@jest/globals';
import { checklist } from '@wardkeep/operator';
import { CHECKLISTS } from './checklists.js';

describe('the checklists for death documents', () => {
  it.each(Object.keys(CHECKLISTS))('has distinct, valid lines for %s in every language', (country) => {
    const { lines } = checklist.parse(CHECKLISTS[country]);
    expect(lines.length).toBeGreaterThan(1);
    for (const { text } of lines) expect(text).toEqual({ en: expect.any(String), es: expect.any(String) });
    expect(new Set(lines.map(({ text }) => JSON.stringify(text))).size).toBe(lines.length);
  });

  it('covers the death and the appointment in each jurisdiction of the United Kingdom', () => {
    const text = JSON.stringify(CHECKLISTS.GB);
    for (const place of ['England and Wales', 'Scotland', 'Northern Ireland'])
      for (const subject of ['death', place === 'Scotland' ? 'confirmation' : 'grant of probate'])
        expect(text).toMatch(new RegExp(`"${place}: [^"]*${subject}`));
  });
});
