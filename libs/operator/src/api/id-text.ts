/** The schema of ids in the admin API. */
import * as z from 'zod';

/** An id in an admin response: unbranded text, to display and send back. */
export const idText = z.string();
