/** Returns how other tools read a valid cron expression differently, each with a way to write it that is unambiguous. */
export function cronWarnings(cron: string): string[] {
  const fields = cron.trim().split(/\s+/);
  if (fields.length < 5) return [];
  const [day = '', month = '', weekday = ''] = fields.slice(-3);
  // AWS needs a ? for the day or the weekday. Read with the second first, it lands on the hour or the month.
  if (fields.length === 6 && (fields[2] === '?' || month === '?')) {
    const read = `second ${fields[0]}, minute ${fields[1]}, hour ${fields[2]}`;
    return [
      `six fields begin with the second here (${read}), but AWS begins with the minute and ends with the year: leave the year out`,
    ];
  }
  const warnings: string[] = [];
  if (day === '?' && /(^|[,-])\d/.test(weekday))
    warnings.push('weekday 1 is Monday here, but Sunday in Quartz and AWS: write names such as MON');
  if (!isAny(day) && !isAny(weekday) && !weekday.startsWith('+'))
    warnings.push(
      'it ticks when the day or the weekday matches, but some tools need both: set two schedules for either, or put + before the weekday for both',
    );
  return warnings;
}

function isAny(field: string): boolean {
  return field === '*' || field === '?';
}
