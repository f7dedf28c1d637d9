import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { encodeBase64url, isAgeRecipient } from '@wardkeep/crypto/internal';
import {
  type CopiesRequest,
  type CopiesResponse,
  COPY_PROBLEMS,
  type CopyHeadResponse,
  type StorageForm,
} from '@wardkeep/operator';
import { rootKeyFingerprint, SHARE_FILE_START_BYTES } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { codeOf } from '../../../platform/system-fault.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { FederationService } from '../../membership/federation.service.js';
import { ShareFileWriterService } from '../share-file-writer.service.js';
import { copiesProblem } from './copies-problems.js';
import { CopiesRepository, saveSheet } from './copies.repository.js';
import { CopiesWorker } from './copies.worker.js';
import { CopyEvidenceService } from './copy-evidence.service.js';
import { CopyFilesService } from './copy-files.service.js';
import { CopyInventoryService } from './copy-inventory.service.js';
import { DestinationService, isLocal, viewOf } from './destination.service.js';
import { ExposedLoginsService } from './exposed-logins.service.js';
import { findRclone } from './rclone.js';
import { type Destination, StorageClient } from './storage.client.js';
import { type Storage, within } from './storage.js';

/** Below the time limit of a request. */
const REQUEST_MS = 45_000;

/** What operators see of copies, and do with them. */
@Injectable()
export class CopiesService {
  /** Requests run one rclone at a time. */
  readonly #queue = new SerialQueue();

  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly copies: CopiesRepository,
    private readonly destinations: DestinationService,
    private readonly inventory: CopyInventoryService,
    private readonly files: CopyFilesService,
    private readonly worker: CopiesWorker,
    private readonly writer: ShareFileWriterService,
    private readonly client: StorageClient,
    private readonly evidence: CopyEvidenceService,
    private readonly exposed: ExposedLoginsService,
    private readonly clock: Clock,
  ) {}

  async show(): Promise<CopiesResponse> {
    const { copies, checkedAt, requests, problem, doubts, building, vanished } = await this.copies.getState();
    const sheet = await this.copies.findSheet();
    const destination = await this.destinations.find();
    const membership = await this.federation.find();
    const rootKey = this.keystore.copyRootKey();
    const fingerprint = rootKeyFingerprint(rootKey);
    rootKey.wipe();
    return {
      fingerprint,
      hasRclone: findRclone() !== null,
      sheet: sheet && {
        setAt: sheet.setAt,
        mustBeReplaced: await this.inventory.mustReplace(sheet),
        drilledAt: sheet.drilledAt ?? sheet.setAt,
      },
      storage: destination && viewOf(destination),
      copies: copies.map(({ name, at, bytes, epoch }) => ({
        name,
        at,
        bytes,
        isOutdated: membership !== null && epoch !== membership.current.epoch,
        seenAt: Math.max(at, checkedAt ?? at),
      })),
      isCopying: requests > 0 && sheet !== null && destination !== null && (await this.inventory.maySend(sheet)),
      problem: problem && { code: problem.code, at: problem.at },
      doubts: sheet === null ? [] : doubts,
      building: sheet !== null && destination !== null && (await isLocal(destination)) ? building : null,
      vanished,
      foreignFiles: await this.inventory.listForeign(),
      exposedLogins: await this.exposed.list(),
    };
  }

  /**
   * Another guardian's files in the folder in use only raise a condition. Whoever put them there could otherwise keep
   * this guardian from changing her key or sheet.
   *
   * @throws ProblemError COPIES_NOT_SET_UP, STORAGE_IN_NODE_FILE, STORAGE_SHARED, or one of `COPY_PROBLEMS`.
   */
  async check(form: StorageForm | undefined): Promise<void> {
    const destination = await this.#getDestination(form);
    const isInUse = (await this.destinations.idOf(destination)) === (await this.copies.getState()).storageId;
    await this.#use(destination, async (storage, signal) => {
      if (!isInUse) await this.files.requireUnshared(storage, signal);
      await this.files.probe(storage, signal);
    });
  }

  /**
   * The caller has checked the proof for exporting the root key. New storage is tested first. A sheet alone is
   * replaced without a test, so that an outage cannot keep a stolen sheet in use.
   *
   * @throws ProblemError RECIPIENT_INVALID, SHEET_MUST_BE_REPLACED, INSTANCE_SUPERSEDED, and as {@link check}.
   */
  async set(operator: OperatorCaller, { recipient, storage }: CopiesRequest): Promise<void> {
    this.federation.requireInstance();
    if (recipient !== undefined && !isAgeRecipient(recipient))
      throw copiesProblem('RECIPIENT_INVALID', 'recipient must be an age mlkem768x25519 recipient, age1pq1…');
    const former = await this.copies.findSheet();
    const isNewSheet = recipient !== undefined && recipient !== former?.recipient;
    if (!isNewSheet) await this.#requireUsableSheet();
    const destination = await this.#getDestination(storage);
    if (!isNewSheet && storage === undefined) return;
    if (storage !== undefined || former === null) await this.check(storage);
    const storageId = await this.destinations.idOf(destination);
    const isFolder = await isLocal(destination);
    const epoch = await this.writer.epoch();
    if (former !== null) await this.exposed.note(former);
    await this.db.write(async (tx) => {
      if (isNewSheet) await saveSheet(tx, { recipient, setAt: this.clock.now(), epoch });
      else await this.copies.getSheet(tx);
      const isNewForm = storage !== undefined && !isDeepStrictEqual(storage, await this.copies.findForm(tx));
      if (isNewForm) await this.copies.saveForm(tx, storage);
      await this.destinations.recordChange(tx, operator, { destination, storageId, isNewSheet, isNewForm, isFolder });
    });
    this.worker.restart();
  }

  /** Forgets the sheet and the credentials. The files stay in the storage. */
  async stop(operator: OperatorCaller): Promise<void> {
    await this.db.write(async (tx) => {
      if (!(await this.copies.removeSheetAndForm(tx))) return;
      await this.exposed.forget(tx);
      await this.destinations.recordChange(tx, operator, { destination: null, storageId: null, isNewSheet: false });
    });
    this.worker.restart();
  }

  /** @throws ProblemError COPIES_NOT_SET_UP, SHEET_MUST_BE_REPLACED, INSTANCE_SUPERSEDED, FEDERATION_MOVED. */
  async request(): Promise<void> {
    this.federation.requireInstance();
    await this.federation.requireNotDeparted();
    await this.#requireUsableSheet();
    await this.#getDestination();
    await this.worker.requestCopy();
  }

  /**
   * Records a failure too, so that a page that is closed at that moment cannot leave the copy counting.
   *
   * @throws ProblemError COPIES_NOT_SET_UP, or one of `COPY_PROBLEMS`.
   */
  async fetchHead(operator: OperatorCaller): Promise<CopyHeadResponse> {
    const { copies, revision } = await this.copies.getState();
    const [copy] = copies;
    if (copy === undefined) throw copiesProblem('COPIES_NOT_SET_UP', 'this node has no copy in storage');
    const size = Math.min(copy.bytes, SHARE_FILE_START_BYTES);
    const head = await this.#use(await this.#getDestination(), (storage, signal) =>
      this.files.readStart({ storage, revision, signal }, copy, size),
    ).catch(async (error: unknown) => {
      const code = COPY_PROBLEMS.find((each) => each === codeOf(error));
      if (code !== undefined) await this.evidence.recordProblem(revision, code);
      throw error;
    });
    if (head !== null) return { name: copy.name, head: encodeBase64url(head) };
    await this.evidence.recordBadCopy(operator, copy.name, 'missing');
    throw copiesProblem('STORAGE_ALTERED', `the storage no longer has all of ${copy.name}`);
  }

  #use<T>(destination: Destination, work: (storage: Storage, signal: AbortSignal) => Promise<T>): Promise<T> {
    return within(REQUEST_MS, this.worker.shutdown, (signal) =>
      this.#queue.run(() => {
        signal.throwIfAborted();
        return work(this.client.open(destination), signal);
      }),
    );
  }

  async #requireUsableSheet(): Promise<void> {
    if (await this.inventory.mustReplace(await this.copies.getSheet()))
      throw copiesProblem('SHEET_MUST_BE_REPLACED', 'the rescue sheet predates a reshare for theft: make a new one');
  }

  async #getDestination(form?: StorageForm): Promise<Destination> {
    if (form !== undefined && this.destinations.isInNodeFile)
      throw copiesProblem('STORAGE_IN_NODE_FILE', 'node.json names the storage: change or remove "copies" there');
    const destination = form ?? (await this.destinations.find());
    if (destination === null) throw copiesProblem('COPIES_NOT_SET_UP', 'this node has no storage yet');
    return destination;
  }
}
