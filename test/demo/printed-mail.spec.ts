import { describe, expect, it } from '@jest/globals';
import { createTransport } from 'nodemailer';
import { formatMail, readMail } from './printed-mail.js';

const ROUTE = { from: 'a@example.org', to: 'b@example.org' };

describe('printed mail', () => {
  it.each([
    ['Plain', 'One\n\nTwo = 2\n'],
    ['Ha comenzado el plazo de espera de su recuperación, según la federación', `${'Línea larga. '.repeat(20)}Fin\n`],
    ['港の守り手', '港の守り手からのお知らせ\n'],
  ])('decodes the subject and body: %s', async (subject, text) => {
    const transport = createTransport({ streamTransport: true, buffer: true, newline: 'windows' });
    const { message } = await transport.sendMail({ ...ROUTE, subject, text });
    expect(readMail(message as Buffer)).toEqual({ subject, text });
  });

  it('prefixes every line with a margin and escapes control characters', () => {
    const printed = formatMail({ ...ROUTE, subject: 'A\nB', text: 'C\u001b[2J\rD\nE' }, false);
    expect(printed.split('\n').slice(2)).toEqual(['| Subject: A B', '|', '| C\\u001b[2J\\u000dD', '| E', '']);
  });
});
