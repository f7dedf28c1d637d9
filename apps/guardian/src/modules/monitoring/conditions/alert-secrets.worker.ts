import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { decodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import { RNG } from '../../../platform/clock/rng.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { MailSettingsRepository } from '../../notifications/mail/mail-settings.repository.js';
import { NtfySettingsRepository } from '../../notifications/ntfy/ntfy-settings.repository.js';
import { WebhookSettingsRepository } from '../../notifications/webhooks/webhook-settings.repository.js';
import { type AlertSecret, saveAlertSecrets } from './alert-secrets.js';

/** Another process of this guardian can change the settings too. */
const EVERY_MS = 60_000;
/** A single process hears of every change, and only has to replace a lost file. */
const ALONE_EVERY_MS = 3_600_000;

/** Keeps the copies of the alert secrets current while the node is unsealed. */
@Injectable()
export class AlertSecretsWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly config: NodeConfig,
    private readonly mail: MailSettingsRepository,
    private readonly webhook: WebhookSettingsRepository,
    private readonly ntfy: NtfySettingsRepository,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: async () => {
        const secrets = this.config.file.alertsWhileSealed === false ? [] : await this.#list();
        await saveAlertSecrets(this.config, secrets, this.rng);
      },
      everyMs: () => (this.config.database.provider === 'sqlite' ? ALONE_EVERY_MS : EVERY_MS),
      retryMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot save the secrets for alerts while sealed'),
    });
  }

  onApplicationBootstrap(): void {
    for (const settings of [this.mail, this.webhook, this.ntfy]) settings.onSaved(() => this.#task.poke());
    this.#task.poke();
  }

  async #list(): Promise<AlertSecret[]> {
    const stored = [
      [this.mail, (await this.mail.find())?.password ?? null],
      [this.webhook, await this.webhook.findEncryptedSecret()],
      [this.ntfy, (await this.ntfy.find())?.sealed ?? null],
    ] as const;
    return stored.flatMap(([settings, encrypted]) =>
      encrypted === null ? [] : { encrypted: decodeBase64url(encrypted), text: settings.open(encrypted) },
    );
  }
}
