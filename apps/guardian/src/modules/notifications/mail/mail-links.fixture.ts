// The links of a guardian at `https://c.example/ward`, for specs that render mail without a node.
import { federationIdField, statementIdField } from '@wardkeep/protocol/internal';
import { mailLinksOf } from './mail-links.js';

export const CONFIG = {
  federationId: federationIdField.parse(`${'f'.repeat(42)}A`),
  id: statementIdField.parse(`${'c'.repeat(42)}A`),
  epoch: 3,
};

export const linksOf = (changes: Partial<Parameters<typeof mailLinksOf>[0]> = {}) =>
  mailLinksOf({
    config: CONFIG,
    home: 'https://app.example',
    ownUrl: 'https://c.example/ward/',
    guardianUrls: ['https://a.example', 'https://b.example', 'https://c.example/ward'],
    ...changes,
  });
