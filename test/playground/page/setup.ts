import type { DeviceSetup } from '../views.js';

/** The setup of the device whose page calls this. */
export async function fetchSetup(): Promise<DeviceSetup> {
  const response = await fetch('/playground/setup');
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as DeviceSetup;
}
