import type { Page } from 'playwright-core';

/** What a page is told instead of what its worker answered: fields of the result, or an error by its parts. */
export type ResponseOverride =
  | { readonly fields: object }
  | { readonly error: { readonly name: string; readonly message: string; readonly fields: object } };

interface Told {
  readonly operation: string;
  readonly instead: ResponseOverride;
}

/** Comlink's message: a call of the worker's `run(id, operation, args)`, or its result under the same id. */
interface Message {
  readonly id: string;
  readonly argumentList?: readonly { readonly value: unknown }[];
  readonly value?: { readonly value: object; readonly isError: boolean };
}

type Listen = Worker['addEventListener'];

/** Runs in the page before its own scripts. */
function interceptWorker({ operation, instead }: Told): void {
  const asked = new Set<string>();
  let isTold = false;
  const changed = (message: Message): Message => {
    if (isTold || !asked.has(message.id) || message.value?.isError !== false) return message;
    isTold = true;
    const value =
      'fields' in instead
        ? { value: { ...message.value.value, ...instead.fields }, isError: false }
        : { value: { $wardkeep: 'error', parts: instead.error }, isError: true };
    return { ...message, value };
  };
  const { postMessage, addEventListener } = Worker.prototype;
  Worker.prototype.postMessage = function (this: Worker, message: Message, ...rest: unknown[]): void {
    if (message.argumentList?.[1]?.value === operation) asked.add(message.id);
    Reflect.apply(postMessage, this, [message, ...rest]);
  };
  Worker.prototype.addEventListener = function (this: Worker, type: string, listener: (event: Event) => void): void {
    addEventListener.call(this, type, (event) =>
      listener(
        event instanceof MessageEvent ? new MessageEvent(type, { data: changed(event.data as Message) }) : event,
      ),
    );
  } as Listen;
}

/**
 * Changes the first answer that a page of the portal gets from the client in its worker, for what no node can be brought to say
 * yet. Everything else of the page is as it was built.
 *
 * @param page - before it has opened anything
 * @param operation - of the client, such as `checkUp`
 * @param instead - what it answers
 */
export async function overrideResponseOnce(page: Page, operation: string, instead: ResponseOverride): Promise<void> {
  await page.addInitScript(interceptWorker, { operation, instead });
}
