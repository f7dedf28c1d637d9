import type { Command } from 'commander';
import { once } from 'node:events';
import * as z from 'zod';
import { defineCommand, wholeNumber, type Session } from '../command/define-command.js';
import { OWN_PORTAL, readPortal } from './portal-folder.js';
import { servePortal } from './serve-portal.js';

/** Fixed, because browser storage is tied to the origin. */
const PORT = 8480;

const FOLDER_OPTION = { '--folder <folder>': "folder with the portal's files (default: the bundled portal)" } as const;
const folderField = z.string().min(1).default(OWN_PORTAL);

export function addPortalCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'serve',
    summary: 'serve the portal on localhost, in the foreground',
    help: "Compare the digest with the one in an owner's kit, or with build.json at the app's home.",
    options: { ...FOLDER_OPTION, '--port <port>': `port on 127.0.0.1 (default: ${String(PORT)})` },
    schema: z.strictObject({ folder: folderField, port: wholeNumber(0, 65_535).default(PORT) }),
    async run({ options: { folder, port }, signal, report }) {
      const portal = await readPortal(folder);
      const { digest } = portal;
      const served = await servePortal(portal, port);
      report({
        json: { url: served.url, digest, folder: portal.folder },
        text: [`The portal is at ${served.url}. Ctrl-C stops it.`, `Digest: ${digest}`],
      });
      if (!signal.aborted) await once(signal, 'abort');
      await served.close();
      return null;
    },
  });

  defineCommand(group, session, {
    usage: 'digest',
    summary: "print the digest of the portal's files",
    help: 'Equivalent, inside the folder: find * -type f ! -name build.json ! -name _headers | LC_ALL=C sort | xargs sha256sum | sha256sum',
    options: FOLDER_OPTION,
    schema: z.strictObject({ folder: folderField }),
    async run({ options: { folder } }) {
      const { digest, files } = await readPortal(folder);
      return { json: { digest, files }, text: [digest] };
    },
  });
}
