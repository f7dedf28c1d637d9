/** Reads the plain-text mail that nodes send, and formats it for a terminal. */
import { escapeControls } from '@wardkeep/protocol/internal';

interface Mail {
  readonly subject: string;
  readonly text: string;
}

/** Decodes quoted-printable or base64 (RFC 2045 §6.7, §6.8). Both texts hold one byte per character. */
function decode(encoded: string, isBase64: boolean): string {
  if (isBase64) return Buffer.from(encoded, 'base64').toString('latin1');
  const byteOf = (_: string, hex: string): string => String.fromCharCode(Number.parseInt(hex, 16));
  return encoded.replaceAll('=\r\n', '').replaceAll(/=([\dA-F]{2})/gi, byteOf);
}

const fromBytes = (bytes: string): string => Buffer.from(bytes, 'latin1').toString('utf8');

/** Reads a single-part UTF-8 message. */
export function readMail(raw: Buffer): Mail {
  const [head = '', ...rest] = raw.toString('latin1').split('\r\n\r\n');
  const unfolded = head.replaceAll(/\r\n(?=[ \t])/g, '');
  const headerOf = (name: string): string => new RegExp(`^${name}: ([^\r\n]*)`, 'im').exec(unfolded)?.[1] ?? '';
  // White space between two encoded words is not part of the text (RFC 2047 §6.2).
  const subject = headerOf('Subject').replaceAll(
    /=\?UTF-8\?([QB])\?([^?]*)\?=(?:\s+(?==\?))?/g,
    (_, kind: string, word: string) => decode(word.replaceAll('_', ' '), kind === 'B'),
  );
  const [body, encoding] = [rest.join('\r\n\r\n'), headerOf('Content-Transfer-Encoding')];
  const text = encoding === 'base64' || encoding === 'quoted-printable' ? decode(body, encoding === 'base64') : body;
  return { subject: fromBytes(subject), text: fromBytes(text).replaceAll('\r\n', '\n') };
}

/** Every line has a margin and no control character, so that a mail cannot pass for other output. */
export function formatMail(mail: Mail & { readonly from: string; readonly to: string }, isRepeat: boolean): string {
  const oneLine = (text: string): string => text.replaceAll('\n', ' ');
  const [route, subject] = [oneLine(`from ${mail.from} to ${mail.to}`), oneLine(mail.subject)];
  const lines = isRepeat
    ? [`Also ${route}: ${subject}`]
    : [`Email ${route}`, `Subject: ${subject}`, '', ...mail.text.trimEnd().split('\n')];
  return escapeControls(`${isRepeat ? '' : '\n'}${lines.map((line) => `| ${line}`.trimEnd()).join('\n')}\n`);
}
