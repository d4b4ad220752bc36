"""A scenario on the screen, and what happened, wherever its servers are."""

from dev.stage.demo import scenes, screen


def show(scenario, cluster, name="Baokeeper", where_to_look="", afterwards=lambda: None):
    """Plays the scenario; whether it came to its end.

    `where_to_look` is said when it did not. `afterwards()` is called when it did, while all that the
    scenario began still runs.
    """
    view = screen.Screen(cluster, f"{name}: {scenes.SCENARIOS[scenario][0]}", screen.is_terminal())
    with view.beside:
        try:
            with view:
                scenes.play(scenario, view, cluster)
        except (AssertionError, KeyboardInterrupt) as problem:
            print(f"\nThe demo stopped: {problem or 'interrupted'}{where_to_look}")
            return False
        print("\nWhat happened:")
        for text in view.done:
            print(f"  {text}")
        afterwards()
    return True
