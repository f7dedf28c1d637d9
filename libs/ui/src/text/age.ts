/** Computes an age, by which a person notices a year of another calendar. */

/** Whole years since `YYYY-MM-DD`, in UTC, with `XX` read as 01. Null for an incomplete or future date. */
export function findAge(dateOfBirth: string, now: number): number | null {
  const born = dateOfBirth.replace(/XX/gi, '01');
  const today = new Date(now).toISOString().slice(0, 10);
  if (!/^[1-9]\d{3}-\d\d-\d\d$/.test(born) || born > today) return null;
  const years = Number(today.slice(0, 4)) - Number(born.slice(0, 4));
  return today.slice(5) < born.slice(5) ? years - 1 : years;
}
