/** Whether a date and time such as `2027-02-28T23:59:59` exists. JavaScript takes February 30 for a day in March. */
export function isRealTime(local: string): boolean {
  const date = new Date(`${local}Z`);
  return !Number.isNaN(date.getTime()) && date.toISOString().startsWith(local);
}
