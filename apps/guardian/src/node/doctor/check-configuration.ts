import { join, resolve } from 'node:path';
import { isProtocolError } from '@wardkeep/protocol/internal';
import { checkJsonFile } from '@wardkeep/protocol/internal/json-file';
import { z } from 'zod';
import {
  assertSocketFits,
  CONFIG_FILE,
  CONSOLE_SOCKET,
  listInsecureSettings,
  NodeFile,
  readConfigFile,
} from '../../platform/config/node-config.js';
import { findStartFile } from '../../platform/rollback/rollback.service.js';
import { StartError } from '../../platform/start-error.js';
import { codeOf } from '../../platform/system-fault.js';
import { failed, failedWith, type Finding, ok } from './finding.js';

/** The settings of a node, as far as they are valid. Other checks use them even if the node cannot start. */
export interface Setup {
  /** Absolute. */
  readonly folder: string;
  /** Null if `node.json` cannot be read or is not JSON. An invalid setting is absent. */
  readonly file: Partial<NodeFile> | null;
}

export const LISTENERS = ['public', 'admin', 'metrics'] as const;

const EDIT = 'Correct node.json; docs/reference/configuration.md describes every setting.';

/** Reports every error in `node.json`, where the node stops at the first. */
export async function checkConfiguration(path: string): Promise<{ setup: Setup; findings: Finding[] }> {
  const folder = resolve(path);
  const { file, findings } = await readSettings(folder);
  if (file !== null) {
    findings.push(...listInsecureSettings(file).map((error) => failedWith(error, EDIT)), ...checkSharedPorts(file));
    await findStartFile(folder).catch((error: unknown) => {
      findings.push(failedWith(error, "Restore starts.json from a copy of the node's folder, readable by the node."));
    });
  }
  try {
    assertSocketFits(join(folder, CONSOLE_SOCKET));
  } catch (error) {
    findings.push(failedWith(error, 'Move the folder to a shorter path.'));
  }
  return { setup: { folder, file }, findings: findings.length > 0 ? findings : [ok('node.json is valid.')] };
}

async function readSettings(folder: string): Promise<{ file: Setup['file']; findings: Finding[] }> {
  const invalid = (fault: string): Finding => failedWith(new StartError('CONFIG_INVALID', fault), EDIT);
  try {
    const bytes = await readConfigFile(folder);
    const { content, faults } = checkJsonFile(bytes, NodeFile, CONFIG_FILE, { allowsRepeatedKeys: true });
    return { file: keepValid(content), findings: faults.map(invalid) };
  } catch (error) {
    if (isProtocolError(error)) return { file: null, findings: [invalid(error.message)] };
    const remedy =
      codeOf(error) === 'NOT_INITIALISED'
        ? 'Check --dir, and that its disk is mounted. Run init only for a new guardian; restore a lost one from its share file.'
        : "Check --dir, and run doctor as the node's user.";
    return { file: null, findings: [failedWith(error, remedy)] };
  }
}

function keepValid(content: unknown): Setup['file'] {
  const given = z.record(z.string(), z.unknown()).safeParse(content).data;
  if (given === undefined) return null;
  const valid = Object.entries(NodeFile.shape).flatMap(([key, schema]) => {
    const { data } = schema.safeParse(given[key]);
    return data === undefined ? [] : [[key, data] as const];
  });
  const file: Partial<NodeFile> = Object.fromEntries(valid);
  // With a mistake in `tls`, it is unknown whether the listeners are encrypted.
  if (given.tls !== undefined && file.tls === undefined) delete file.behindProxy;
  return file;
}

function checkSharedPorts(file: Partial<NodeFile>): Finding[] {
  return LISTENERS.flatMap((name, at) => {
    const { host, port = 0 } = file[name] ?? {};
    const other = LISTENERS.slice(0, at).find((each) => {
      const earlier = file[each];
      const hosts = [host, earlier?.host];
      return earlier?.port === port && (host === earlier.host || hosts.includes('0.0.0.0') || hosts.includes('::'));
    });
    if (port === 0 || other === undefined) return [];
    return [
      failed(`The ${other} and ${name} listeners both use port ${port}.`, 'Give each its own port in node.json.'),
    ];
  });
}
