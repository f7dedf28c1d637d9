/**
 * The address at which this build's supplier publishes the app, such as `https://app.example.org`. Founding offers it,
 * and asks for one if it is empty (docs/operations/federation.md#the-apps-home).
 */
export const OFFERED_HOME = '';
