/** Whether the browser is new enough. Chrome 100 and Safari 15.4 introduced this method, which has no polyfill here. */
export const canRunApps = (): boolean => typeof AbortSignal === 'function' && 'throwIfAborted' in AbortSignal.prototype;
