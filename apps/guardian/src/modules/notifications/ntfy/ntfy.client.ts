import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { RetryLaterError } from '../../../platform/outbox/outbox.service.js';
import { findPauseEnd, isAccepted, isPermanentFailure } from '../queue/http-response.js';
import { postJson } from '../queue/post-json.js';
import { type NtfySettings, NtfySettingsRepository } from './ntfy-settings.repository.js';

/** The outbox kinds whose senders use this client. */
export const NTFY_KINDS = ['ntfy', 'alert-ntfy'] as const;

const PRIORITY = { default: 3, high: 4 } as const;
/** The server turns a message of 4,096 bytes or more into an attachment, or rejects it. */
const MAX_TEXT_BYTES = 4000;
/** The pause after a refusal that only an operator can fix. Saving or testing the settings ends it. */
const REFUSED_MS = 3_600_000;

/** The ntfy server can read it, so it must name no person, guardian or federation. */
export interface NtfyMessage {
  readonly title: string;
  readonly text: string;
  /** Opens when the notification is tapped. */
  readonly link?: string;
  readonly isUrgent?: boolean;
}

/** A message was not accepted. The error's text has neither the topic nor the token. */
export class NtfyError extends RetryLaterError {}

/** Publishes to an ntfy topic. It does not use the database, so that it can report the loss of it. */
@Injectable()
export class NtfyClient {
  constructor(
    private readonly clock: Clock,
    private readonly settings: NtfySettingsRepository,
  ) {}

  /** @throws NtfyError, which tells the outbox when to retry. */
  async send(
    settings: NtfySettings,
    { title, text, link, isUrgent = false }: NtfyMessage,
    signal?: AbortSignal,
  ): Promise<void> {
    const { url, token } = this.settings.topicOf(settings);
    const body = JSON.stringify({
      topic: new URL(url).pathname.split('/').at(-1),
      title,
      message: text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(MAX_TEXT_BYTES)).read),
      click: link,
      priority: isUrgent ? PRIORITY.high : PRIORITY.default,
    });
    const headers = token === '' ? {} : { authorization: `Bearer ${token}` };
    // JSON is published to the server's root, which also keeps the topic out of access logs.
    const response = await postJson(new URL('.', url), body, headers, signal).catch((error: unknown) => {
      throw new NtfyError(
        `ntfy server cannot be reached: ${error instanceof Error ? error.message : String(error)}`,
        0,
      );
    });
    if (isAccepted(response) && response.contentType.startsWith('application/json')) return;
    if (isAccepted(response)) throw new NtfyError('the server at this address does not respond as ntfy does', 0);
    const now = this.clock.now();
    const advice = [401, 403].includes(response.status) ? ': it needs a valid access token for this topic' : '';
    throw new NtfyError(
      `ntfy server responded with status ${String(response.status)}${advice}`,
      isPermanentFailure(response) ? now + REFUSED_MS : (findPauseEnd(response, now) ?? 0),
    );
  }
}
