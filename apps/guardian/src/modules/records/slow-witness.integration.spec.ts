// @tier full
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { statementIdField } from '@wardkeep/protocol/internal';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
} from '../../testing/test-federation.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { RecordReportService } from './record-report.service.js';
import { RecordWorker } from './record.worker.js';

const INVENTED = 96;

let federation: NodeFederation;
beforeAll(async () => {
  federation = await startTestFederation(3);
});
afterAll(() => federation?.stop());

it('completes a pass without a guardian that reports invented claims one at a time, and names it', async () => {
  const [first, , slow] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  const entries = Array.from({ length: INVENTED }, () => {
    const id = statementIdField.parse(encodeBase64url(systemRng.bytes(32)));
    return { id, subject: { kind: 'claim', id } as const, receivedAt: 0 };
  });
  const reports = slow.get(RecordReportService);
  const page = reports.page.bind(reports);
  const reported = new Set<string>();
  reports.changes = () => Promise.resolve({ entries, next: 1_000_000, end: true });
  reports.page = async ({ subjects: [subject], skip }, recipient) => {
    await setTimeout(1000);
    reported.add(subject!.id);
    return page({ subjects: [subject!], skip }, recipient);
  };
  await eventually(async () => (await first.get(RecordWorker).catchUp()) && reported.size > 0);
  expect(reported.size).toBeLessThan(INVENTED / 2);
  expect(await first.get(PendingRecordService).page('claim', '', 1)).toEqual([]);
  expect(first.lines.map((line): unknown => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ peer: 3, route: 'recordReports', code: 'PEER_TIMEOUT' }),
  );
});
