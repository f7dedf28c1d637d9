/** Options that the CLI passes on to `wardkeep-guardian`. */
import * as z from 'zod';
import { wholeNumber } from '../command/define-command.js';

export const PORT_OPTIONS = {
  '--public-port <port>': 'port of the public listener, for clients and other guardians',
  '--admin-port <port>': "port of the admin listener, for this guardian's operators",
} as const;
export const portField = wholeNumber(0, 65_535).optional();

export const INIT_OPTIONS = {
  '--name <name>': 'display name of this guardian',
  '--url <url>': 'URL at which clients and other guardians reach the node',
  '--contact <text>': 'how claimants can reach the guardian for an identity check',
  '--public-host <host>': 'bind address of the public listener (default: loopback)',
  '--admin-host <host>': 'bind address of the admin listener (default: loopback)',
  ...PORT_OPTIONS,
  '--tls-cert <file>': 'TLS certificate, if the node terminates TLS itself',
  '--tls-key <file>': 'private key of the TLS certificate',
  '--behind-proxy': 'a reverse proxy terminates TLS',
  '--root-key <file>': 'existing root key, to add another process for the same guardian',
  '--log-level <level>': 'log level: silent, fatal, error, warn, info, debug or trace',
} as const;

/** Schemas of {@link INIT_OPTIONS}, except name and URL. */
export const initFields = {
  contact: z.string().optional(),
  publicHost: z.string().optional(),
  adminHost: z.string().optional(),
  publicPort: portField,
  adminPort: portField,
  tlsCert: z.string().optional(),
  tlsKey: z.string().optional(),
  behindProxy: z.boolean().optional(),
  rootKey: z.string().optional(),
  logLevel: z.string().optional(),
};

/** Converts parsed options back into command-line flags. */
export function flagsOf(options: Readonly<Record<string, string | number | boolean | undefined>>): string[] {
  return Object.entries(options).flatMap(([name, value]) => {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    if (value === undefined || value === false) return [];
    return value === true ? [flag] : [flag, String(value)];
  });
}
