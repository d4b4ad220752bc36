"""A few measured values over a logarithmic axis, side by side, as SVG. Each axis of values begins at 0."""

import math

WIDTH, HEIGHT = 300, 220
LEFT, RIGHT, TOP, BOTTOM = 35, 270, 60, 180


def svg(title, counted, lines):
    """`lines`: heading -> [(x, value)]."""
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH * len(lines)} {HEIGHT}"'
        ' font-family="sans-serif" font-size="11" text-anchor="middle">',
        f'<title>{title}</title><rect width="100%" height="100%" fill="white"/>',
        f'<text x="{WIDTH * len(lines) // 2}" y="20" font-size="15">{title}</text>',
    ]
    for number, (heading, points) in enumerate(lines.items()):
        parts += [f'<g transform="translate({number * WIDTH})">', *panel(heading, counted, points), "</g>"]
    return "\n".join([*parts, "</svg>\n"])


def panel(heading, counted, points):
    first, last = math.log(points[0][0]), math.log(points[-1][0])
    highest = 1.2 * max(value for _x, value in points)
    yield f'<text x="{WIDTH // 2}" y="{TOP - 12}" font-size="13">{heading}</text>'
    yield f'<text x="{WIDTH // 2}" y="{BOTTOM + 32}">{counted}</text><text x="8" y="{BOTTOM + 4}">0</text>'
    yield f'<path d="M{LEFT - 20} {TOP}V{BOTTOM}H{RIGHT + 15}" fill="none" stroke="gray"/>'
    places = []
    for count, value in points:
        x = round(LEFT + (RIGHT - LEFT) * (math.log(count) - first) / (last - first))
        y = round(BOTTOM - (BOTTOM - TOP) * value / highest)
        places.append(f"{x},{y}")
        yield f'<circle cx="{x}" cy="{y}" r="3" fill="teal"/><text x="{x}" y="{y - 8}">{value:.3g}</text>'
        yield f'<text x="{x}" y="{BOTTOM + 15}">{count:,}</text>'
    yield f'<polyline points="{" ".join(places)}" fill="none" stroke="teal" stroke-width="2"/>'
