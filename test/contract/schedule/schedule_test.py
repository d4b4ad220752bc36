"""Schedules against croniter, and zones against Python's zoneinfo, over random questions.

usage: schedule_test.py PROGRAM [SEED]

PROGRAM is schedule_answers. Where croniter reads a line otherwise than the Go library whose rules
ours are, it is asked about another line that means the same (see `for_croniter`). Where it still
says something else, the rules themselves decide, day by day (`Judge`), and it must be one of the
mistakes that this croniter is known to make. The test says how often each was.
"""

import collections
import datetime
import importlib.machinery
import importlib.util
import io
import pathlib
import random
import re
import subprocess
import sys
import zoneinfo

from croniter import croniter
from croniter.croniter import CroniterBadDateError

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCHEDULES = 55_000  # each is asked for the time before and the time after
ZONE_QUESTIONS = 40_000
UTC = datetime.timezone.utc
FIRST = int(datetime.datetime(2025, 1, 1, tzinfo=UTC).timestamp())
LAST = int(datetime.datetime(2095, 1, 1, tzinfo=UTC).timestamp())

MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()
WEEKDAYS = "sun mon tue wed thu fri sat".split()
# least, most, names
FIELDS = [(0, 59, []), (0, 23, []), (1, 31, []), (1, 12, MONTHS), (0, 6, WEEKDAYS)]


class Lines:
    """Random cron lines, from plain to odd."""

    def __init__(self, seed):
        self.random = random.Random(seed)

    def value(self, number, least, names):
        if not names or self.random.random() < 0.6:
            return f"{number:02}" if self.random.random() < 0.1 else str(number)
        name = names[number - least]
        return self.random.choice([name, name.upper(), name.capitalize()])

    def element(self, least, most, names):
        pick = self.random.random()
        step = f"/{self.random.randint(1, most - least)}"
        if pick < 0.15:
            return self.random.choice(["*", "?"]) + step
        low = self.random.randint(least, most)
        if pick < 0.5:
            return self.value(low, least, names)
        if pick < 0.6:
            return self.value(low, least, names) + step
        high = self.random.randint(low, most)
        text = f"{self.value(low, least, names)}-{self.value(high, least, names)}"
        return text + step if pick < 0.8 else text

    def field(self, index):
        if self.random.random() < (0.15 if index < 2 else 0.4):
            return self.random.choice("***?")
        count = self.random.choice([1, 1, 1, 2, 2, 3, 5])
        return ",".join(self.element(*FIELDS[index]) for _ in range(count))

    def line(self):
        return self.random.choice([" ", "  ", "\t"]).join(self.field(index) for index in range(5))


def values(field, least, most, names):
    """What a field means, by the rules, and whether it counts as a star."""
    found, star = set(), False
    for element in field.lower().split(","):
        body, _, step = element.partition("/")
        low, _, high = body.partition("-")
        number = lambda word: names.index(word) + least if word in names else int(word)
        if body in "*?":
            star = star or step in ("", "1")
            low, high = least, most
        else:
            low, high = number(low), number(high) if high else (most if step else number(low))
        found |= set(range(low, high + 1, int(step or 1)))
    return sorted(found), star


def for_croniter(line, differences):
    """A line that means to croniter what `line` means to us: values spelled out, and no day field
    that names every day unless it is a star, which croniter takes for one."""
    read = [values(field, *bounds) for field, bounds in zip(line.split(), FIELDS)]
    spelled = [",".join(map(str, found)) for found, _ in read]
    (days, any_day), (weekdays, any_weekday) = read[2], read[4]
    spelled[2] = "*" if any_day else spelled[2]
    spelled[4] = "*" if any_weekday else spelled[4]
    every = len(days) == 31 or len(weekdays) == 7
    if every and not any_day and not any_weekday:
        differences["a list of every day that is no star: with another day field any day will do"] += 1
        spelled[2] = spelled[4] = "*"
    return " ".join(spelled)


def around(line, seconds):
    """(previous, next) of croniter, or None for a line that never comes."""
    moment = datetime.datetime.fromtimestamp(seconds, UTC)
    try:
        after = croniter(line, moment).get_next(float)
        return int(croniter(line, moment).get_prev(float)), int(after)
    except CroniterBadDateError:
        return None


class Judge:
    """The rules without any cleverness: is this the nearest time that matches?"""

    def __init__(self, line):
        read = [values(field, *bounds) for field, bounds in zip(line.split(), FIELDS)]
        (self.minutes, self.hours, self.days, self.months, self.weekdays) = [set(v) for v, _ in read]
        self.both = read[2][1] or read[4][1]

    def day_matches(self, date):
        day, weekday = date.day in self.days, date.isoweekday() % 7 in self.weekdays
        in_month = date.month in self.months
        return in_month and (day and weekday if self.both else day or weekday)

    def times(self, date):
        if not self.day_matches(date):
            return []
        start = datetime.datetime.combine(date, datetime.time(), UTC).timestamp()
        return [int(start) + h * 3600 + m * 60 for h in sorted(self.hours) for m in sorted(self.minutes)]

    def nearest(self, seconds, direction):
        date = datetime.datetime.fromtimestamp(seconds, UTC).date()
        while True:
            found = [time for time in self.times(date) if (time - seconds) * direction > 0]
            if found:
                return min(found, key=lambda time: abs(time - seconds))
            date += datetime.timedelta(days=direction)

    def mistake(self, answer, seconds, expected):
        """Which known mistake croniter made where `answer` is right; None otherwise."""
        right = [self.nearest(seconds, -1), self.nearest(seconds, 1)]
        if answer != f"{right[0]} {right[1]}":
            return None
        if expected is None:
            return "finds nothing where only the day of week comes"
        missed = [time for time, said in zip(right, expected) if time != said]
        dates = [datetime.datetime.fromtimestamp(time, UTC).date() for time in missed]
        if all((date.month, date.day) == (2, 29) for date in dates):
            return "overlooks a 29th of February"
        if max(self.days) > 28:
            return "goes astray in a month that has not all days of the list"
        return None


def ask(program, questions):
    run = subprocess.run(
        [program], input="\n".join(questions) + "\n", text=True, capture_output=True, check=True
    )
    answers = run.stdout.splitlines()
    assert len(answers) == len(questions), (len(answers), len(questions))
    return answers


def check_schedules(program, seed):
    lines, pick = Lines(seed), random.Random(seed + 1)
    questions = [(lines.line(), pick.randrange(FIRST, LAST)) for _ in range(SCHEDULES)]
    # Half of them on whole minutes, where "after" and "at" differ.
    questions = [(line, seconds - seconds % 60 * (i % 2)) for i, (line, seconds) in enumerate(questions)]
    answers = ask(program, [f"schedule {seconds} {line}" for line, seconds in questions])
    differences, wrong, never = collections.Counter(), [], 0
    for (line, seconds), answer in zip(questions, answers):
        expected = around(for_croniter(line, differences), seconds)
        if expected is None:
            never += 1
            right = answer.startswith("refused: ") and "would never come" in answer
        else:
            right = answer == f"{expected[0]} {expected[1]}"
        if right:
            continue
        mistake = None if answer.startswith("refused") else Judge(line).mistake(answer, seconds, expected)
        if mistake:
            differences["croniter " + mistake] += 1
        else:
            wrong.append(f"{line!r} at {seconds}: {answer}, croniter: {expected}")
    print(f"{len(questions)} lines, {never} of which never come; {len(wrong)} wrong")
    for text, count in differences.items():
        print(f"  known difference, {count} times: {text}")
    # So rare that croniter, not the judge, is what nearly all answers were compared with.
    decided = sum(count for text, count in differences.items() if text.startswith("croniter "))
    assert decided < len(questions) / 100, "the judge decides too much"
    return wrong


def dev_zones():
    loader = importlib.machinery.SourceFileLoader("zones", str(ROOT / "dev/zones"))
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader("zones", loader))
    sys.dont_write_bytecode = True
    loader.exec_module(module)
    return module


def check_zones(program, seed):
    """Every rule of the table, read by zoneinfo: independent of the database that is installed."""
    zones = dev_zones()
    text = zones.TABLE.read_text()
    steps = {
        name: int(re.findall(r"\{(\d+), -?\d+\}", body)[-1])
        for name, body in re.findall(r"ZoneStep (\w+)\[\] = \{(.*?)\};", text, re.DOTALL)
    }
    rows = re.findall(r'^    \{"([^"]+)", (\w+|\{\}),\s+"([^" ]+)', text, re.MULTILINE)
    assert len(rows) > 50, "the table is not as this test reads it"
    pick, questions, expected = random.Random(seed), [], []
    ruled = [zoneinfo.ZoneInfo.from_file(io.BytesIO(zones.rule_alone(rule))) for rule, _, _ in rows]
    while len(questions) < ZONE_QUESTIONS:
        index = pick.randrange(len(rows))
        seconds = pick.randrange(max(FIRST, steps.get(rows[index][1], FIRST)), 2 * LAST)
        moment = datetime.datetime.fromtimestamp(seconds, UTC).astimezone(ruled[index])
        questions.append(f"zone {seconds} {rows[index][2]}")
        expected.append(str(int(moment.utcoffset().total_seconds())))
    answers = ask(program, questions)
    print(f"{len(questions)} questions about {len(rows)} zones")
    return [
        f"{question}: {answer}, zoneinfo: {right}"
        for question, answer, right in zip(questions, answers, expected)
        if answer != right
    ]


def main(program, seed):
    print(f"seed {seed}")
    wrong = check_schedules(program, seed) + check_zones(program, seed)
    for line in wrong[:20]:
        print(line)
    print(f"0 passed, {len(wrong)} failed" if wrong else "2 passed, 0 failed")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else random.randrange(10**6)))
