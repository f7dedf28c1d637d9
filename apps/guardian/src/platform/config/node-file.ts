import { isIP } from 'node:net';
import { isNodeUrl, lineField } from '@wardkeep/protocol/internal';
import { z } from 'zod';

export const METRICS_HOST = '127.0.0.1';
const port = z.int().min(0).max(65535);
const listener = z.strictObject({
  /** Address to bind. Any but a loopback address requires `tls` or `behindProxy`. */
  host: z.string().min(1),
  /** TCP port; 0 picks a free one. */
  port,
});
const rate = z.strictObject({ perMinute: z.number().positive(), burst: z.int().positive() });

const typedLine = (maximum: number) => z.string().trim().normalize('NFC').pipe(lineField(maximum));
/** The rule for URLs on cards, except that non-loopback http gets its own error later. */
const isUrl = (text: string): boolean => text.length <= 200 && isNodeUrl(text.replace(/^http:/, 'https:'));

/** Browsers offer passkeys only to a host name, and only over https or on localhost. */
function isPasskeyOrigin(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, hostname, origin, href } = new URL(text);
  const isSecure = protocol === 'https:' || (protocol === 'http:' && /(^|\.)localhost$/.test(hostname));
  return isSecure && href === `${origin}/` && isIP(hostname) === 0 && !hostname.startsWith('[');
}

/** Schema of `node.json`. Fields that appear on the node's card follow the rules for cards. */
export const NodeFile = z.strictObject({
  /** The guardian's display name. */
  name: typedLine(80),
  /** The URL that the node announces at its first start, and after each edit. It must be https unless the host is loopback. */
  publicUrl: z.string().refine(isUrl, 'must be an http or https URL without user, query or fragment'),
  /** How claimants can reach the guardian for an identity check. */
  contact: typedLine(200).or(z.literal('')).default(''),
  /** The listener for clients and other guardians. */
  public: listener,
  /** The listener for this guardian's operators. */
  admin: listener,
  /** A second listener for operators, which may face the internet. It accepts only passkeys. */
  internetAdmin: listener
    .extend({
      /** Its external URL, with a host name of its own. */
      url: z.string().refine(isPasskeyOrigin, 'must be https:// and a host name, without a path'),
    })
    .optional(),
  /** The listener for Prometheus metrics. Without it, the node collects none. */
  metrics: z
    .strictObject({
      /** Address to bind. The listener has no TLS and no sign-in, so use loopback or a private network. */
      host: z.string().min(1).default(METRICS_HOST),
      /** TCP port; 0 picks a free one. */
      port,
    })
    .optional(),
  /** External URL of the admin listener, if operators reach it through a proxy or tunnel. */
  adminUrl: z.url({ protocol: /^https?$/ }).optional(),
  /** Private networks, in CIDR notation, in which other guardians may be contacted. Leave it empty on a public node. */
  guardianNetworks: z.array(z.union([z.cidrv4(), z.cidrv6()])).default([]),
  /** TLS for the public listener, and for an admin listener outside loopback. Turning it on or off needs a restart. */
  tls: z
    .strictObject({
      /** Certificate chain, in PEM format. */
      certFile: z.string().min(1),
      /** Private key, in PEM format. */
      keyFile: z.string().min(1),
    })
    .optional(),
  /** A reverse proxy on this machine or network terminates TLS. */
  behindProxy: z.boolean().default(false),
  /**
   * The addresses or CIDR networks of the proxies whose `X-Forwarded-For` is trusted. The default is loopback and the private
   * networks with `behindProxy`, and none without it.
   */
  trustedProxies: z.array(z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()])).optional(),
  /** Path of the root key, while the key source is a file. */
  keyFile: z.string().min(1).default('root.key'),
  /**
   * The database engine that the node was created with. It keeps a start with the wrong `DATABASE_URL` from using
   * another.
   */
  database: z.enum(['sqlite', 'postgresql']).optional(),
  /** Storage for copies that the admin app has no form for. It takes the place of a form, and still needs a rescue sheet. */
  copies: z
    .strictObject({
      /** Absolute path of a folder on a mounted disk, which is neither the system's nor the data folder's. */
      folder: z.string().max(300).regex(/^\//, 'must be an absolute path').optional(),
      /** An rclone remote and path, such as `drive:wardkeep`. */
      remote: z
        .string()
        .max(300)
        .regex(/^\w[\w.-]*:\P{C}*$/u, 'must be the name of a remote, a colon and a path')
        .optional(),
      /** The rclone configuration that defines `remote`; by default `rclone.conf` in the data folder. */
      configFile: z.string().min(1).optional(),
    })
    .refine(
      ({ folder, remote }) => (folder === undefined) !== (remote === undefined),
      'must have either folder or remote',
    )
    .optional(),
  /** The lowest severity that is logged. */
  logLevel: z.enum(['silent', 'fatal', 'error', 'warn', 'info', 'debug', 'trace']).default('info'),
  /** Overrides the requests per minute and the burst that one address gets in a bucket. */
  rateLimits: z.record(z.string(), rate).default({}),
  /** Multiplier on the rate limits of loopback clients. Unless `publicUrl` is loopback too, logins and claims get none. */
  loopbackRateFactor: z.number().min(1).default(100),
  /** New work is rejected when the disk has fewer free bytes than this. */
  freeBytesFloor: z
    .int()
    .nonnegative()
    .default(64 * 1024 * 1024),
  /**
   * Maximum bytes of claimants' evidence on this node. Claims that only other guardians have admitted can use half of
   * it.
   */
  evidenceBytes: z
    .int()
    .nonnegative()
    .default(2 * 1024 * 1024 * 1024),
  /**
   * Unless false, the node keeps a copy of the SMTP password and the webhook secret that it can read while sealed, to alert its
   * operators. A thief of both the data folder and the database can then read those two secrets.
   */
  alertsWhileSealed: z.boolean().optional(),
});

/** Content of `node.json`, with defaults filled in. */
export type NodeFile = z.infer<typeof NodeFile>;
