import { Injectable } from '@nestjs/common';
import { checklist, type Checklist, type ChecklistsResponse } from '@wardkeep/operator';
import { isProtocolError, isStrayFile } from '@wardkeep/protocol/internal';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseJsonFile } from '@wardkeep/protocol/internal/json-file';
import { NodeConfig } from '../../platform/config/node-config.js';
import { codeOf } from '../../platform/system-fault.js';
import { claimProblem } from '../claims/claim-problems.js';

/** Relative to the folder that holds `node.json`. */
const FOLDER = 'checklists';
const COUNTRY = /^[a-z]{2}(?=\.json$)/i;

/**
 * Reads the operators' own checklists of offices and registers, which extend or replace the built-in ones. The few
 * files are not cached, so edits show at once.
 */
@Injectable()
export class ChecklistsService {
  constructor(private readonly config: NodeConfig) {}

  /**
   * Returns the checklists by country code, or none if the folder is missing.
   *
   * @throws ProblemError CHECKLIST_INVALID, naming the file, the line and the fault
   */
  async read(): Promise<ChecklistsResponse> {
    const folder = this.config.resolve(FOLDER);
    const names = await readdir(folder).catch((error: unknown) => {
      if (codeOf(error) === 'ENOENT') return [];
      throw error;
    });
    const checklists: Record<string, Checklist> = {};
    for (const name of names.filter((each) => /\.json$/i.test(each) && !isStrayFile(each)).sort()) {
      const country = COUNTRY.exec(name)?.[0].toUpperCase();
      if (country === undefined) throw invalid(name, 'must be named with a two-letter country code, such as fr.json');
      checklists[country] = parse(name, await readFile(join(folder, name)));
    }
    return { checklists };
  }
}

function parse(name: string, bytes: Uint8Array): Checklist {
  try {
    return parseJsonFile(bytes, checklist, `${FOLDER}/${name}`);
  } catch (error) {
    throw isProtocolError(error) ? claimProblem('CHECKLIST_INVALID', error.message) : error;
  }
}

const invalid = (name: string, fault: string): Error => claimProblem('CHECKLIST_INVALID', `${FOLDER}/${name} ${fault}`);
